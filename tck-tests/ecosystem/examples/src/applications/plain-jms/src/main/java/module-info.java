module example {
    requires io.corduroy.client;
    requires jakarta.messaging;
}
