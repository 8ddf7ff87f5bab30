/**
 * The API server of Kubernetes on etcd, in containers, with fabric8's client. Start with {@link
 * dev.faultline.targets.kubernetes.KubernetesTarget}.
 */
@NullMarked
package dev.faultline.targets.kubernetes;

import org.jspecify.annotations.NullMarked;
