package io.kq.broker.config;

import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.FeatureLevel;

/**
 * The default that a setting has in clusters created by some release or later. Older clusters keep
 * the key's own default, also through an upgrade.
 *
 * @param level the lowest {@linkplain FeatureLevel#DEFAULTS bootstrap level} that has it
 * @param value the new default, as it would be written in a file
 * @param appliedByReader whether the setting stays absent from {@link Settings}, and its reader
 *     applies the default. Otherwise the node adds it when the metadata arrive.
 */
public record DefaultChange(int level, String value, Note note, boolean appliedByReader) {

    /**
     * What the upgrade notes say about the change, in Markdown.
     *
     * @param before the default of an older cluster
     * @param after the default of a new cluster
     * @param purpose what the setting does
     */
    public record Note(String before, String after, String purpose) {}

    public boolean appliesTo(ClusterInfo cluster) {
        return cluster.hasDefaultsOf(level);
    }

    /** Both defaults, for the reference of settings. */
    String summary() {
        return note.after()
                + "; "
                + note.before()
                + " in a cluster created before "
                + FeatureLevel.releaseOf(level);
    }
}
