package io.kq.broker.admin;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.Stores;
import io.kq.runtime.Usage;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Use and limit of each bounded store. */
final class StoreMetrics {

    private final Stores stores;
    private final MultiGauge used;
    private final MultiGauge limit;

    StoreMetrics(MeterRegistry registry, Stores stores) {
        this.stores = stores;
        this.used =
                MultiGauge.builder("kq.store.used")
                        .description(
                                "Bytes or entries in each bounded store; for a store in the"
                                        + " coordination shards, in the fullest shard")
                        .register(registry);
        this.limit =
                MultiGauge.builder("kq.store.limit")
                        .description("The limit of kq_store_used")
                        .register(registry);
    }

    /** Called before each scrape. */
    void refresh() {
        List<MultiGauge.Row<?>> usedRows = new ArrayList<>();
        List<MultiGauge.Row<?>> limitRows = new ArrayList<>();
        stores.read()
                .forEach((Store store, Usage usage) -> {
                    usedRows.add(MultiGauge.Row.of(tags(store), usage.used()));
                    limitRows.add(MultiGauge.Row.of(tags(store), usage.limit()));
                });
        used.register(usedRows, true);
        limit.register(limitRows, true);
    }

    private static Tags tags(Store store) {
        return Tags.of("store", store.code(), "unit", store.unit().name().toLowerCase(Locale.ROOT));
    }
}
