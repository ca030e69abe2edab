package io.kq.broker.config;

import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's settings as they count now: what was set for it while it runs, else what was set for all
 * nodes, else what it was started with. Any thread.
 */
public final class LiveSettings {

    private static final Logger LOG = LoggerFactory.getLogger(LiveSettings.class);

    /** Changed under this. */
    private volatile Settings started;

    /** Guarded by this. */
    private final List<Consumer<Settings>> followers = new ArrayList<>();

    /** What was set while the node runs, the one that counts first. */
    private volatile Map<ConfigKey<?>, List<Setting>> changed = Map.of();

    private volatile Settings now;

    /** Nothing was changed yet. */
    public LiveSettings(Settings started) {
        this.started = started;
        this.now = started;
    }

    public Settings now() {
        return now;
    }

    /** What counts where nothing was set while the node runs. */
    public Settings started() {
        return started;
    }

    /** What was set of this key while the node runs, the one that counts first. */
    public List<Setting> whileRunning(ConfigKey<?> key) {
        return changed.getOrDefault(key, List.of());
    }

    /**
     * Has {@code follower} told of the settings: at once, and after each change by whoever makes
     * it. It must be quick, and not come back here.
     */
    public synchronized void follow(Consumer<Settings> follower) {
        followers.add(follower);
        follower.accept(now);
    }

    /** Gives these values to the settings that the node was started without. Idempotent. */
    public synchronized void addDefaults(Map<ConfigKey<?>, String> defaults) {
        Map<ConfigKey<?>, List<Setting>> missing = new HashMap<>();
        defaults.forEach((key, text) -> {
            Setting set = started.all().get(key);
            if (set == null
                    || started.find(key).isEmpty()
                    || (set.origin() == Origin.DEFAULT && !set.text().equals(text))) {
                missing.put(key, List.of(new Setting(text, Origin.DEFAULT)));
            }
        });
        if (!missing.isEmpty()) {
            started = merged(missing);
            now = merged(changed);
            followers.forEach(follower -> follower.accept(now));
        }
    }

    /**
     * All that is set while the node runs, in place of what was before.
     *
     * @param ofAll texts by name, for all nodes
     * @param own the same for this one, which go before those
     */
    public synchronized void set(Map<String, String> ofAll, Map<String, String> own) {
        Map<ConfigKey<?>, List<Setting>> next = new HashMap<>();
        own.forEach((name, text) -> add(name, new Setting(text, Origin.NODE), next));
        ofAll.forEach((name, text) -> add(name, new Setting(text, Origin.ALL_NODES), next));
        if (next.equals(changed)) {
            return;
        }
        changed = next;
        Settings before = now;
        Settings after = merged(next);
        now = after;
        after.all()
                .forEach((key, setting) -> {
                    if (!setting.equals(before.all().get(key))) {
                        LOG.info(
                                "Setting changed {}={} origin={}",
                                key.name(),
                                setting.text(),
                                setting.origin());
                    }
                });
        followers.forEach(follower -> follower.accept(after));
    }

    /** What this version cannot make sense of is left out: another one has allowed it. */
    private static void add(
            String name, Setting setting, Map<ConfigKey<?>, List<Setting>> changed) {
        for (ConfigKey<?> key : KeyCatalog.LIVE) {
            if (key.name().equals(name)) {
                try {
                    Object ignored = key.type().parser().apply(setting.text());
                    changed.computeIfAbsent(key, k -> new ArrayList<>()).add(setting);
                } catch (IllegalArgumentException e) {
                    LOG.warn("Ignoring {}={}, which {}", name, setting.text(), e.getMessage());
                }
                return;
            }
        }
        LOG.warn("Ignoring {}: this version cannot change it at runtime", name);
    }

    private Settings merged(Map<ConfigKey<?>, List<Setting>> over) {
        Map<ConfigKey<?>, Setting> texts = new LinkedHashMap<>(started.all());
        Map<ConfigKey<?>, Object> values = new HashMap<>();
        texts.keySet().forEach(key -> started.find(key).ifPresent(v -> values.put(key, v)));
        over.forEach((key, settings) -> {
            Setting first = settings.get(0);
            texts.put(key, first);
            values.put(key, key.type().parser().apply(first.text()));
        });
        return new Settings(texts, values);
    }
}
