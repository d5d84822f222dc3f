package io.corduroy.faults;

import io.corduroy.harness.BrokerProcess;
import java.util.Random;

/**
 * A server that is killed.
 *
 * @param recoveryKills one of so many recoveries is killed too; 0: none
 */
record OneServer(BrokerProcess broker, int recoveryKills) implements UnderFire.Victims {

    @Override
    public String url() {
        return broker.url();
    }

    @Override
    public void start() throws Exception {
        broker.start();
    }

    @Override
    public long killAndStart(Random random) throws Exception {
        broker.kill();
        if (recoveryKills > 0 && random.nextInt(recoveryKills) == 0) {
            broker.startAndKill(200 + random.nextInt(1_500));
        }
        return broker.start();
    }
}
