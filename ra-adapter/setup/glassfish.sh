#!/bin/sh
# Makes Corduroy the default messaging provider of a running GlassFish or Payara domain, and stops the domain from
# starting its built-in broker. On Payara 5 it installs the archive for javax.jms. Restart the domain afterwards.
#
#     sh glassfish.sh $GLASSFISH corduroy://localhost:9750 [asadmin options, such as --port 4848]
set -eu

if [ $# -lt 2 ] || [ ! -d "$1/glassfish/modules" ]; then
    echo "usage: $0 SERVER_HOME URL [asadmin options]; SERVER_HOME contains the folders bin and glassfish" >&2
    exit 2
fi
home=$(cd "$1" && pwd)
url=$(printf %s "$2" | sed 's/[:=]/\\&/g')
shift 2
here=$(cd "$(dirname "$0")" && pwd)
set -- "$home/bin/asadmin" "$@"

api=jakarta archive=corduroy-ra.rar
if grep -qs javax/jms/Queue "$home"/glassfish/modules/*.jms-api.jar; then
    api=javax archive=corduroy-ra-javax.rar
fi

cp "$here/corduroy-glassfish.jar" "$home/glassfish/modules/"
"$@" create-resource-adapter-config --property "Url=$url" corduroy-ra
# The order starts the adapter before applications that were deployed earlier.
"$@" deploy --name corduroy-ra --deploymentorder 50 "$here/$archive"
"$@" create-connector-connection-pool --raname corduroy-ra --connectiondefinition $api.jms.ConnectionFactory \
    --transactionsupport XATransaction --steadypoolsize 1 --maxpoolsize 250 corduroy-pool
"$@" create-connector-resource --poolname corduroy-pool jms/corduroy
"$@" create-system-properties corduroy.default-provider=true
"$@" set configs.config.server-config.jms-service.type=REMOTE \
    configs.config.server-config.transaction-service.automatic-recovery=true
# This is java:comp/DefaultJMSConnectionFactory. A domain with a customized jms-service may not have it.
default=jms/__defaultConnectionFactory
if "$@" list-connector-resources | grep -qx $default; then
    "$@" set resources.connector-resource.$default.pool-name=corduroy-pool
else
    "$@" create-connector-resource --poolname corduroy-pool $default
fi
echo "Restart the domain to complete the setup."
