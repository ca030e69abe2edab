/**
 * Calls that ask every node and put the answers together: how much goes through them, what is on
 * their disks, how healthy they are, which version of the metadata they can read.
 *
 * <p>Entry types: {@link io.kq.broker.rpc.survey.TrafficService}, {@link
 * io.kq.broker.rpc.survey.UpgradeService}, {@link io.kq.broker.rpc.survey.DiskSurvey}, {@link
 * io.kq.broker.rpc.survey.HealthSurvey}. Any thread; nothing blocks. May call the metadata and
 * other nodes.
 */
@NullMarked
package io.kq.broker.rpc.survey;

import org.jspecify.annotations.NullMarked;
