package io.corduroy.load.bench;

import io.corduroy.load.bare.BareServer;
import java.util.List;

/** A kind of server. A peer runs on the class path of its module, with the JVM options of its distribution's start script. */
enum Broker {
    /** Its own launcher starts it. */
    CORDUROY("corduroy", "", ""),
    ARTEMIS(
            "artemis",
            "io.corduroy.contender.ArtemisServer",
            "-XX:AutoBoxCacheMax=20000 -XX:+PrintClassHistogram -XX:+UseG1GC -XX:+UseStringDeduplication -Xms512M"
                    + " -Dlog4j2.disableJmx=true --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"),
    CLASSIC("classic", "io.corduroy.contender.ClassicServer", "-Xms64M"),
    KAFKA(
            "kafka",
            "io.corduroy.contender.KafkaServer",
            "-Xms1G -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35"
                    + " -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true"),
    BARE("corduroy", BareServer.class.getName(), ""),
    /** One that the user has started. */
    RUNNING("", "", "");

    /** The directory in {@code benchmarks/contenders}. */
    final String module;

    /** Takes a directory, a port, {@code FSYNC} or {@code OS}, the setup's arguments, and its role and partner's port in a pair. */
    final String mainClass;

    private final String vm;

    Broker(String module, String mainClass, String vm) {
        this.module = module;
        this.mainClass = mainClass;
        this.vm = vm;
    }

    List<String> vm() {
        return Scenario.words(vm);
    }
}
