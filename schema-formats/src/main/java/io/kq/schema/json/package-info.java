/**
 * JSON Schema, drafts 4 to 2020-12. The networknt validator checks schemas and payloads; reference
 * resolution and compatibility are here. Start at {@link io.kq.schema.json.JsonSchema}. Imports
 * {@code schema.format}.
 */
@NullMarked
package io.kq.schema.json;

import org.jspecify.annotations.NullMarked;
