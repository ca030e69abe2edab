package io.kq.schema.protobuf;

import io.kq.protocol.schema.SchemaLimits;
import java.util.regex.Pattern;

/** Limits the nesting of a {@code .proto} file before the recursive parser sees it. */
final class SourceScan {

    private static final Pattern EDITION =
            Pattern.compile("(?m)^[ \\t]{0,80}edition[ \\t]{0,80}=[ \\t]{0,80}[\"']");

    private SourceScan() {}

    static void check(String text) {
        int depth = 0;
        int i = 0;
        while (i < text.length()) {
            char next = text.charAt(i);
            if (text.startsWith("//", i)) {
                i = after(text, "\n", i);
            } else if (text.startsWith("/*", i)) {
                i = after(text, "*/", i + 2);
            } else if (next == '"' || next == '\'') {
                i = afterString(text, i);
            } else {
                if (depth == 0
                        && next == 'e'
                        && EDITION.matcher(text).region(i, text.length()).lookingAt()) {
                    throw LinkedFile.invalid(
                            "editions are not supported; use syntax = \"proto3\" or \"proto2\"");
                }
                depth += "{[<".indexOf(next) >= 0 ? 1 : "}]>".indexOf(next) >= 0 ? -1 : 0;
                i++;
            }
            if (depth > SchemaLimits.DEPTH_MAX) {
                throw LinkedFile.invalid(
                        "nested more than " + SchemaLimits.DEPTH_MAX + " levels deep");
            }
        }
    }

    private static int after(String text, String end, int from) {
        int found = text.indexOf(end, from);
        return found < 0 ? text.length() : found + end.length();
    }

    private static int afterString(String text, int start) {
        int i = start + 1;
        while (i < text.length() && text.charAt(i) != text.charAt(start)) {
            i += text.charAt(i) == '\\' ? 2 : 1;
        }
        return i + 1;
    }
}
