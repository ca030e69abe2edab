/**
 * The manifests and {@code k8s/roll.sh} against a real Kubernetes control plane on loopback. Entry
 * type: {@link io.kq.deploy.kubernetes.RollingUpdateSuite}, which {@code k8s/test.sh} runs.
 */
@NullMarked
package io.kq.deploy.kubernetes;

import org.jspecify.annotations.NullMarked;
