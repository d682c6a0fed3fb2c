// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/tls_check.h"

#include "cluster/common/base/url.h"
#include "cluster/control/client/tls_probe_internal.h"

namespace raftarium::client {

std::string tlsProblem(const std::string& url, const Credentials& credentials) {
    const auto parsed = base::Url::parse(url);
    return parsed && parsed->isTls() && !parsed->isUnix() ? whyTlsFails(parsed->address(), credentials) : std::string();
}

}  // namespace raftarium::client
