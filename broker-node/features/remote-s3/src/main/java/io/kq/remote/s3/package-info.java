/**
 * The object store for {@code s3://} URLs. Only this package imports the AWS SDK. Entry type:
 * {@link io.kq.remote.s3.S3Provider}, which a node finds through {@link java.util.ServiceLoader}.
 *
 * <p>Any thread; every request blocks. May call log.remote and runtime.
 */
@NullMarked
package io.kq.remote.s3;

import org.jspecify.annotations.NullMarked;
