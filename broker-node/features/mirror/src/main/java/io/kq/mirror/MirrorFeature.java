package io.kq.mirror;

import io.kq.broker.MirrorHost;
import io.kq.broker.MirrorPlugin;
import io.kq.mirror.control.MirrorControl;
import io.kq.mirror.fetch.Copies;
import io.kq.mirror.rpc.GrpcLeaders;
import io.kq.mirror.rpc.MirrorLeaderService;
import io.kq.mirror.rpc.MirrorService;
import io.kq.mirror.work.Cancellation;
import io.kq.mirror.work.Tasks;
import io.kq.mirror.work.Worker;

/** Wires up mirroring. */
public final class MirrorModule implements MirrorPlugin {

    @Override
    public Running start(MirrorHost host) {
        Copies copies = new Copies(host);
        Tasks comparisons = new Tasks(host.clock());
        MirrorControl control = new MirrorControl(host, new GrpcLeaders(host.channels()));
        MirrorLeaderService leaders = new MirrorLeaderService(host, copies, comparisons);
        Supervisor supervisor = new Supervisor(host, copies, comparisons, control);
        Worker worker = Worker.start("supervisor", new Cancellation(), supervisor);
        return new Running(
                MirrorService.with(leaders, host.controller(), control),
                supervisor::samples,
                control::findings,
                () -> {
                    leaders.close();
                    worker.close();
                });
    }
}
