package io.kq.broker.rpc.access;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;

/**
 * The beginning of a request, as one line. A request may have megabytes, and its end is often told
 * on the controller's thread: what nobody keeps is not written. One thread.
 */
final class RequestText implements Appendable {

    private final StringBuilder text = new StringBuilder();
    private final int wantedChars;

    private RequestText(int wantedChars) {
        this.wantedChars = wantedChars;
    }

    /** All of it, or a beginning of more than {@code wantedChars}. */
    static String of(Message request, int wantedChars) {
        RequestText line = new RequestText(wantedChars);
        try {
            TextFormat.printer().emittingSingleLine(true).print(request, line);
        } catch (IOException enough) {
            // The only way to stop the printer.
        }
        return line.text.toString();
    }

    @Override
    public Appendable append(CharSequence more) throws IOException {
        if (text.append(more).length() > wantedChars) {
            throw new IOException("enough");
        }
        return this;
    }

    @Override
    public Appendable append(CharSequence more, int start, int end) throws IOException {
        return append(more.subSequence(start, end));
    }

    @Override
    public Appendable append(char more) throws IOException {
        return append(String.valueOf(more));
    }
}
