package io.kq.runtime.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;

/** The ways in which editors and shells save the same lines. */
public final class SavedForms {

    private SavedForms() {}

    /** By name, for a text whose lines end with LF. */
    public static Map<String, byte[]> of(String text) {
        String crlf = text.replace("\n", "\r\n");
        Map<String, byte[]> forms = new LinkedHashMap<>();
        forms.put("clean", text.getBytes(UTF_8));
        forms.put("no final newline", text.stripTrailing().getBytes(UTF_8));
        forms.put("CRLF", crlf.getBytes(UTF_8));
        forms.put("CR", text.replace('\n', '\r').getBytes(UTF_8));
        forms.put("UTF-8 with a mark", ("\ufeff" + crlf).getBytes(UTF_8));
        forms.put("UTF-16LE with a mark", ("\ufeff" + crlf).getBytes(UTF_16LE));
        forms.put("UTF-16BE with a mark", ("\ufeff" + text).getBytes(UTF_16BE));
        forms.put("UTF-16LE", crlf.getBytes(UTF_16LE));
        forms.put("UTF-16BE", text.getBytes(UTF_16BE));
        forms.put("UTF-32LE with a mark", ("\ufeff" + text).getBytes(Charset.forName("UTF-32LE")));
        return forms;
    }
}
