package io.kq.mirror.control;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Who can do what under a set of {@link Facts}, by the rules in the manual. It knows nothing of
 * mirrors, and uses none of kq's code. A resource is written as {@code orders}, {@code GROUP:g} or
 * {@code CLUSTER:kafka-cluster}, and a pattern may end in {@code *}.
 */
record AccessRules(Map<String, String> facts) {

    /** Every ACL on a resource is for this operation, so that ACLs interact often. */
    static String operationOn(String resource) {
        return switch (typeOf(resource)) {
            case "CLUSTER" -> "ALTER";
            case "TRANSACTIONAL_ID" -> "WRITE";
            default -> "READ";
        };
    }

    boolean allows(String user, String resource) {
        return has("ALLOW", user, resource) && !has("DENY", user, resource);
    }

    /** For each request that is allowed, how its user logs in and how fast it may go. */
    Map<String, String> access(Collection<String> users, Collection<String> resources) {
        Map<String, String> access = new TreeMap<>();
        for (String user : users) {
            for (String resource : resources) {
                if (allows(user, resource)) {
                    access.put(
                            user + " on " + resource,
                            typeOf(resource).equals("TOPIC") ? loginOf(user) : "allowed");
                }
            }
        }
        return access;
    }

    String passwordOf(String user) {
        return facts.getOrDefault("password " + user, ApplicationModel.ABSENT);
    }

    private String loginOf(String user) {
        String quota = facts.getOrDefault("quota " + user, facts.getOrDefault("quota ", "none"));
        return "password " + passwordOf(user) + ", quota " + quota;
    }

    private boolean has(String permission, String user, String resource) {
        List<String> principals =
                facts.containsKey("member " + user)
                        ? List.of("User:" + user, "User:*", "Group:staff")
                        : List.of("User:" + user, "User:*");
        return acls().anyMatch(words ->
                words[1].equals(permission)
                        && principals.contains(words[2])
                        && words[3].equals(operationOn(resource))
                        && matches(words[4], resource));
    }

    private Stream<String[]> acls() {
        return facts.keySet().stream()
                .filter(key -> key.startsWith("acl "))
                .map(key -> key.split(" ", -1));
    }

    private static boolean matches(String pattern, String resource) {
        return typeOf(pattern).equals(typeOf(resource))
                && (pattern.endsWith("*")
                        ? resource.startsWith(pattern.substring(0, pattern.length() - 1))
                        : resource.equals(pattern));
    }

    private static String typeOf(String resource) {
        return resource.contains(":") ? resource.substring(0, resource.indexOf(':')) : "TOPIC";
    }
}
