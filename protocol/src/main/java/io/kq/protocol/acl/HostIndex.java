package io.kq.protocol.acl;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules for a client's address: one look-up for the address, and one for each prefix
 * length in use. Immutable.
 */
final class HostIndex<T> {

    private final Map<String, T> byAddress;
    private final Map<AddressRange, T> byRange;
    private final int[] prefixLengths;

    /** Leaves out the bindings whose host is no address or range: they apply to no client. */
    HostIndex(List<AclBinding> bindings, Function<List<AclBinding>, T> rules) {
        byAddress =
                index(
                        bindings,
                        acl ->
                                acl.isForAllHosts()
                                        ? Optional.of(acl.host())
                                        : Hosts.address(acl.host()),
                        rules);
        byRange = index(bindings, acl -> AddressRange.parse(acl.host()), rules);
        prefixLengths =
                byRange.keySet().stream().mapToInt(AddressRange::prefixBits).distinct().toArray();
    }

    private static <K, T> Map<K, T> index(
            List<AclBinding> bindings,
            Function<AclBinding, Optional<K>> keyOf,
            Function<List<AclBinding>, T> rules) {
        Map<K, List<AclBinding>> sorted = new HashMap<>();
        for (AclBinding binding : bindings) {
            keyOf.apply(binding)
                    .ifPresent(key ->
                            sorted.computeIfAbsent(key, first -> new ArrayList<>()).add(binding));
        }
        Map<K, T> index = new HashMap<>();
        sorted.forEach((key, own) -> index.put(key, rules.apply(own)));
        return Map.copyOf(index);
    }

    void forEachMatch(AclClient client, Consumer<T> action) {
        accept(byAddress.get(AclBinding.ANY_HOST), action);
        forEachAddressMatch(client, action);
    }

    /** Whether rules apply to the client because of its address. */
    boolean matchesAddress(AclClient client) {
        List<T> matches = new ArrayList<>();
        forEachAddressMatch(client, matches::add);
        return !matches.isEmpty();
    }

    private void forEachAddressMatch(AclClient client, Consumer<T> action) {
        accept(byAddress.get(client.address()), action);
        if (client.rangesEnabled() && !byRange.isEmpty()) {
            AddressRange.ofAddress(client.address())
                    .ifPresent(address -> forEachRange(address, action));
        }
    }

    private void forEachRange(AddressRange address, Consumer<T> action) {
        for (int bits : prefixLengths) {
            if (bits <= address.addressBits()) {
                accept(byRange.get(address.first(bits)), action);
            }
        }
    }

    private void accept(@Nullable T rules, Consumer<T> action) {
        if (rules != null) {
            action.accept(rules);
        }
    }
}
