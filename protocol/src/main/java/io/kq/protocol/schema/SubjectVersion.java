package io.kq.protocol.schema;

/** Names one version of a subject. Versions count from 1. */
public record SubjectVersion(String subject, int version) implements Comparable<SubjectVersion> {

    /** Stands for a subject's highest version that is not deleted. */
    public static final int LATEST = -1;

    @Override
    public int compareTo(SubjectVersion other) {
        int bySubject = subject.compareTo(other.subject);
        return bySubject != 0 ? bySubject : Integer.compare(version, other.version);
    }

    @Override
    public String toString() {
        return "version "
                + (version == LATEST ? "latest" : version)
                + " of subject '"
                + subject
                + "'";
    }
}
