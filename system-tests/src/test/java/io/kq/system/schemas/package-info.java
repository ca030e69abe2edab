/** The schema registry as its users see it: commands, serializers, TLS, and failing nodes. */
@NullMarked
package io.kq.system.schemas;

import org.jspecify.annotations.NullMarked;
