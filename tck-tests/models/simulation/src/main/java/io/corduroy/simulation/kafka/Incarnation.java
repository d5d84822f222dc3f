package io.corduroy.simulation.kafka;

import io.corduroy.simulation.world.Chance;

/** One process of a transactional application. It stalls beyond its timeout, dies, and is replaced while it still runs. */
abstract class Incarnation {

    private static final int MISHAP_ONE_IN = 25;

    final KafkaStage stage;
    final KafkaClient client;
    final Chance chance;
    final TransactionalProducer producer;
    private final long timeoutUs;
    private boolean replaced;

    Incarnation(KafkaStage stage, String role, TransactionalProducer.Id id) {
        this.stage = stage;
        client = new KafkaClient(stage, role);
        chance = client.chance;
        producer = new TransactionalProducer(stage, client, id, () -> die(0));
        timeoutUs = id.timeoutMs() * 1_000L;
    }

    abstract void startSuccessor(long delayUs);

    abstract void onEnded();

    /** Continues between two steps, if the process survives. */
    final void step(Runnable next) {
        step(MISHAP_ONE_IN, next);
    }

    final void step(int mishapOneIn, Runnable next) {
        if (stage.isCalm() || !chance.oneIn(mishapOneIn)) {
            client.after(chance.oneIn(4) ? chance.between(0L, 30_000L) : 0, next);
            return;
        }
        switch (chance.between(0, 2)) {
            case 0 -> client.after(chance.between(0L, 2 * timeoutUs), next);
            case 1 -> {
                stage.count("producers killed");
                die(chance.oneIn(3) ? 2 * timeoutUs : 0);
            }
            default -> {
                replace(0);
                client.after(chance.between(0L, 200_000L), next);
            }
        }
    }

    private void replace(long delayUs) {
        if (!replaced) {
            replaced = true;
            startSuccessor(delayUs);
        }
    }

    final void die(long downUs) {
        replace(downUs);
        end();
    }

    final void end() {
        client.kill();
        onEnded();
    }
}
