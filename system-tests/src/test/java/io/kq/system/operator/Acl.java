package io.kq.system.operator;

/**
 * An ACL on topics.
 *
 * @param pattern a name, a prefix that ends with {@code *}, or {@code *}
 */
record Acl(String user, boolean allows, String operation, String pattern) {

    boolean names(Model.UserAndTopic key) {
        return key.user().equals(user)
                && (pattern.endsWith("*")
                        ? key.topic().startsWith(prefix())
                        : key.topic().equals(pattern));
    }

    /** For {@code kq acls --add} and {@code --remove}. */
    String options() {
        boolean prefixed = pattern.endsWith("*") && !prefix().isEmpty();
        return "--%s-principal User:%s --operation %s --topic %s"
                .formatted(
                        allows ? "allow" : "deny",
                        user,
                        operation,
                        prefixed ? prefix() + " --resource-pattern-type prefixed" : pattern);
    }

    private String prefix() {
        return pattern.substring(0, pattern.length() - 1);
    }
}
