/** The object store for {@code s3://} URLs. Only this package imports the AWS SDK. */
@NullMarked
package io.kq.remote.s3;

import org.jspecify.annotations.NullMarked;
