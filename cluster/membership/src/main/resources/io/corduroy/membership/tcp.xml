<!--
    A killed process is noticed within a second, a cut cable within five.
    @host@, @port@, @others@ (HOST[PORT] of each node) and @discovery@ (the protocol that cluster.discovery asks for) are filled in, in a stack of your own as well.
    TLS and the shared secret are not JGroups' but its sockets': they cover TCP, and neither TCP_NIO2 nor FD_SOCK2.
-->
<config xmlns="urn:org:jgroups">
    <io.corduroy.membership.MemberTcp
         bind_addr="@host@" bind_port="@port@" port_range="0" diag.enabled="false" sock_conn_timeout="300ms"
         enable_suspect_events="true" log_details="false"/>
    @discovery@
    <MERGE3 min_interval="1s" max_interval="3s"/>
    <FD_ALL3 timeout="3s" interval="500ms"/>
    <VERIFY_SUSPECT2 timeout="400ms"/>
    <pbcast.NAKACK2 use_mcast_xmit="false"/>
    <UNICAST3/>
    <pbcast.STABLE/>
    <pbcast.GMS join_timeout="1s" view_ack_collection_timeout="500ms" print_local_addr="false"/>
</config>
