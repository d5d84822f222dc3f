# In the unpacked archive: docker build -t corduroy:local .
FROM eclipse-temurin:25-jre

COPY bin /opt/corduroy/bin
COPY lib /opt/corduroy/lib
COPY licenses /opt/corduroy/licenses
COPY LICENSE THIRD-PARTY.txt sbom.cdx.json /opt/corduroy/
RUN ln -s /opt/corduroy/bin/corduroy /usr/local/bin/corduroy \
    && corduroy server archive \
    && install -d -o 10001 -g 0 -m 0770 /var/lib/corduroy

# This address is not loopback, so the server needs CORDUROY_LOGIN_USERS or CORDUROY_LOGIN_ANONYMOUS=true.
ENV CORDUROY_NODE_DATA=/var/lib/corduroy/data \
    CORDUROY_LISTEN_ADDRESS=0.0.0.0:9750 \
    JAVA_OPTS="-XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError"
USER 10001
WORKDIR /var/lib/corduroy
VOLUME /var/lib/corduroy
EXPOSE 9750
ENTRYPOINT ["corduroy"]
CMD ["server", "start"]
