#!/bin/sh
# Makes Corduroy the default messaging provider of a stopped TomEE Plus or Plume, and enables XA recovery.
# Run it again to upgrade or to change the URL.
#
#     sh tomee.sh $TOMEE corduroy://localhost:9750
set -eu

if [ $# -ne 2 ] || [ ! -f "$1/conf/catalina.properties" ]; then
    echo "usage: $0 CATALINA_BASE URL; CATALINA_BASE contains conf/catalina.properties" >&2
    exit 2
fi
here=$(cd "$(dirname "$0")" && pwd)
cd "$1"

# Edits a file with sed, and keeps its owner and permissions.
edit() {
    text=$(sed "$2" "$1")
    printf '%s\n' "$text" >"$1"
}

# TomEE creates its resources before it deploys any archive, so the adapter goes on the server's class path, at the end.
rm -rf lib/corduroy
mkdir -p lib/corduroy
(cd lib/corduroy && "${JAVA_HOME:+$JAVA_HOME/bin/}jar" xf "$here/corduroy-ra.rar" && rm -r META-INF)
cp "$here/corduroy-tomee.jar" lib/corduroy/
grep -q lib/corduroy/ conf/catalina.properties ||
    edit conf/catalina.properties 's|^common.loader *=[[:print:]]*|&,"${catalina.base}/lib/corduroy/*.jar"|'

touch conf/system.properties
edit conf/system.properties '/^# Begin of Corduroy/,/^# End of Corduroy/d'
cat >>conf/system.properties <<END
# Begin of Corduroy's setup, which tomee.sh replaces.
org.apache.openejb.config.provider.ProviderManager = io.corduroy.ra.tomee.DefaultProviders
openejb.environment.default = true
corduroy-ra = new://Resource?class-name=io.corduroy.ra.CorduroyResourceAdapter
corduroy-ra.Url = $2
jms/corduroy = new://Resource?type=jakarta.jms.ConnectionFactory
corduroy-destinations = new://Service?class-name=io.corduroy.ra.tomee.Destinations
corduroy-recovery = new://Service?class-name=io.corduroy.ra.tomee.Recovery
Default\ Transaction\ Manager.TxRecovery = true
# End of Corduroy's setup.
END
