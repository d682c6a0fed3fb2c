// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The calls of raftarium.control.v1.Control that read the store: what fills it, and one key as it is kept. They read on
// a thread of their own, in steps so short that no write waits for them. Served on the admin socket only.
#pragma once

#include "cluster/server/rpc/admin/resumable_survey.h"
#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/call/work_thread.h"

namespace raftarium::rpc {

class StoreCalls {
public:
    explicit StoreCalls(const ApiContext& context) : m_context(context) {}
    void registerMethods(MethodTable& table);
    void stop() { m_work.stop(); }  // what waits is answered with an error

private:
    void getStorage(UnaryCall& call);
    void getKeyRows(UnaryCall& call);
    void run(UnaryCall& call, std::function<void()> work);

    const ApiContext& m_context;
    ResumableSurvey m_survey;  // used on the thread of m_work
    WorkThread m_work;
};

}  // namespace raftarium::rpc
