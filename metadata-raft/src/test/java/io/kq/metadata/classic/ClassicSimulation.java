package io.kq.metadata.classic;

import io.kq.metadata.classic.JoinRequest.Settings;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One seeded run: a period of faults, then the group must converge, and finally become empty. */
final class ClassicSimulation {

    private static final int EVENTS = 40;

    /** Delayed requests of the faulty period can still start rebalances. */
    private static final Duration CONVERGENCE = Duration.ofSeconds(30);

    private static final Duration DELAY_MAX = Duration.ofSeconds(5);

    private final SimulatedWorld world;
    private final ClassicHistory history = new ClassicHistory();
    private final SimulatedCoordinators coordinators;
    private final Settings settings;
    private final List<SimulatedClient> clients = new ArrayList<>();

    ClassicSimulation(long seed, boolean losesLastEntry) {
        this.world = new SimulatedWorld(seed);
        this.coordinators = new SimulatedCoordinators(world, history, losesLastEntry);
        this.settings =
                new Settings(
                        Duration.ofMillis(world.chance(50) ? 0 : 500), world.chance(25) ? 3 : 100);
    }

    ClassicHistory run() {
        for (int i = 0; i < EVENTS; i++) {
            randomEvent();
            world.run(Duration.ofMillis(world.random.nextInt(1_500)));
        }
        world.faulty = false;
        world.run(DELAY_MAX);
        history.check(
                world.runUntil(CONVERGENCE, this::hasConverged), "C6: the group did not converge");
        drain();
        history.finish(coordinators.image());
        return history;
    }

    private ClassicGroup group() {
        return coordinators.image().groupOrEmpty(ClassicHistory.GROUP).group().asClassic();
    }

    private SimulatedClient newClient(String instanceId) {
        return new SimulatedClient(
                world, coordinators, history, settings, instanceId, SimulatedClient.USUAL);
    }

    private void randomEvent() {
        clients.removeIf(client -> !client.isRunning());
        int event = world.random.nextInt(100);
        if (event < 30 || clients.isEmpty()) {
            // The instance may be running already, and one of its processes must then be fenced.
            SimulatedClient client =
                    newClient(world.chance(40) ? "static" + world.random.nextInt(2) : "");
            clients.add(client);
            client.join();
        } else if (event < 42) {
            coordinators.failOver();
        } else if (event < 47) {
            newClient("").abandonAfterFirstRequest();
        } else if (event < 52) {
            newClient("").commitFromOutside();
        } else {
            disturb(clients.get(world.random.nextInt(clients.size())));
        }
    }

    private void disturb(SimulatedClient client) {
        switch (world.random.nextInt(5)) {
            case 0 -> client.crash();
            case 1 -> client.leave();
            case 2 ->
                    client.pause(
                            world.random.nextInt(2 * SimulatedClient.TIMEOUTS.sessionMillis()));
            case 3 -> client.resubscribe();
            default -> removeAsAdministrator(client.instanceId());
        }
    }

    private void removeAsAdministrator(String instanceId) {
        List<MemberIdentity> named = List.of(new MemberIdentity("", instanceId));
        history.requested(coordinators.current().leave(ClassicHistory.GROUP, named));
    }

    private boolean hasConverged() {
        ClassicGroup group = group();
        clients.removeIf(client -> !client.isRunning());
        return group.state() == (clients.isEmpty() ? State.EMPTY : State.STABLE)
                && group.memberCount() == clients.size()
                && clients.stream().allMatch(client -> client.isSettledIn(group));
    }

    /** All members go, while others keep fetching ids that they never use. */
    private void drain() {
        for (SimulatedClient client : clients) {
            if (world.chance(50)) {
                client.crash();
            } else {
                client.leave();
            }
        }
        for (int second = 0; second < 10; second++) {
            newClient("").abandonAfterFirstRequest();
            world.run(Duration.ofSeconds(1));
        }
        history.check(group().state() == State.EMPTY, "C6: the group did not become empty");
    }
}
