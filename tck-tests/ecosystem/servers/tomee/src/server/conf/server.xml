<?xml version="1.0" encoding="UTF-8"?>
<Server port="${stop.port}" shutdown="SHUTDOWN">
    <Listener className="org.apache.tomee.catalina.ServerListener"/>
    <Service name="Catalina">
        <Connector address="127.0.0.1" port="${http.port}" protocol="HTTP/1.1"/>
        <Engine name="Catalina" defaultHost="localhost">
            <Host name="localhost" appBase="webapps"/>
        </Engine>
    </Service>
</Server>
