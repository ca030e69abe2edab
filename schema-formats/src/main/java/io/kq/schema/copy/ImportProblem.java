package io.kq.schema.copy;

/**
 * Why something of the source cannot be imported.
 *
 * @param subject empty if the source does not name it
 * @param version 0: the whole subject
 * @param temporary a request has failed that may succeed later
 */
public record ImportProblem(String subject, int version, String reason, boolean temporary) {

    public ImportProblem(String subject, int version, String reason) {
        this(subject, version, reason, false);
    }

    @Override
    public String toString() {
        String place = version == 0 ? subject : subject + " version " + version;
        // The source chooses these texts, and they go to a terminal.
        return (place.isEmpty() ? reason : place + ": " + reason).replaceAll("\\p{Cc}", " ");
    }
}
