package io.kq.broker.feature;

import io.kq.broker.request.RequestPolicy;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.request.transaction.TransactionRequests;

/** A node's request layer, which every listener calls. */
public record NodeRequests(
        RequestPolicy policy,
        LogOperations log,
        AdminOperations admin,
        GroupRequests groups,
        ShareRequests shares,
        TransactionRequests transactions,
        SecurityAdmin security) {}
