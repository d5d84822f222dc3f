#!/bin/sh
# Makes Corduroy the default messaging provider of a stopped TomEE Plus or Plume, and enables XA recovery.
# On TomEE 8 it installs the archive for javax.jms. Run it again to upgrade or to change the URL.
#
#     sh tomee.sh $TOMEE corduroy://localhost:9750
set -eu

if [ $# -ne 2 ] || [ ! -f "$1/conf/catalina.properties" ]; then
    echo "usage: $0 CATALINA_BASE URL; CATALINA_BASE contains conf/catalina.properties" >&2
    exit 2
fi
here=$(cd "$(dirname "$0")" && pwd)
cd "$1"

api=jakarta suffix=
if grep -qs javax/jms/Queue lib/javaee-api-*.jar "${CATALINA_HOME:-.}"/lib/javaee-api-*.jar; then
    api=javax suffix=-javax
fi

# Applications may name the built-in adapter. A resource that tomee.xml declares with that id keeps it.
alias='&aliases=Default%20JMS%20Resource%20Adapter'
if grep -qs "id *= *[\"']Default JMS Resource Adapter" conf/tomee.xml; then
    alias=
fi

# Edits a file with sed, and keeps its owner and permissions.
edit() {
    text=$(sed "$2" "$1")
    printf '%s\n' "$text" >"$1"
}

# TomEE creates its resources before it deploys any archive, so the adapter goes on the server's class path, at the end.
rm -rf lib/corduroy
mkdir -p lib/corduroy
(cd lib/corduroy && "${JAVA_HOME:+$JAVA_HOME/bin/}jar" xf "$here/corduroy-ra$suffix.rar" && rm -r META-INF)
cp "$here/corduroy-tomee$suffix.jar" lib/corduroy/
grep -q lib/corduroy/ conf/catalina.properties ||
    edit conf/catalina.properties 's|^common.loader *=[[:print:]]*|&,"${catalina.base}/lib/corduroy/*.jar"|'

touch conf/system.properties
edit conf/system.properties '/^# Begin of Corduroy/,/^# End of Corduroy/d'
cat >>conf/system.properties <<END
# Begin of Corduroy's setup, which tomee.sh replaces.
org.apache.openejb.config.provider.ProviderManager = io.corduroy.ra.tomee.DefaultProviders
openejb.environment.default = true
corduroy-ra = new://Resource?class-name=io.corduroy.ra.CorduroyResourceAdapter$alias
corduroy-ra.Url = $2
jms/corduroy = new://Resource?type=$api.jms.ConnectionFactory
corduroy-destinations = new://Service?class-name=io.corduroy.ra.tomee.Destinations
corduroy-recovery = new://Service?class-name=io.corduroy.ra.tomee.Recovery
Default\ Transaction\ Manager.TxRecovery = true
# End of Corduroy's setup.
END
