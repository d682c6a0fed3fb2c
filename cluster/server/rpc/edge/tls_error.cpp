// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/tls_error.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

namespace raftarium::rpc {

std::string remoteTlsError() {
    const unsigned long code = ERR_peek_error();
    const int alert = ERR_GET_REASON(code) - SSL_AD_REASON_OFFSET;
    if (ERR_GET_LIB(code) != ERR_LIB_SSL || alert <= 0 || alert > 255) return {};
    const std::string name =
        alert == SSL_AD_CERTIFICATE_REQUIRED ? "certificate required" : SSL_alert_desc_string_long(alert);
    // Go sends "bad certificate" in most cases in which OpenSSL sends a more specific alert.
    const bool isSpecific =
        alert == SSL_AD_UNKNOWN_CA || (alert >= SSL_AD_UNSUPPORTED_CERTIFICATE && alert <= SSL_AD_CERTIFICATE_UNKNOWN);
    return "remote error: tls: " + (isSpecific ? "bad certificate (" + name + ")" : name);
}

std::string takeTlsError() {
    std::string remote = remoteTlsError();
    const char* data = "";
    const unsigned long code = ERR_peek_error_data(&data, nullptr);
    // Our own checks describe a rejected certificate in the error's data (tls/allowed_names_internal.h).
    std::string rejection = ERR_GET_LIB(code) == ERR_LIB_USER ? data : "";
    ERR_clear_error();
    if (!remote.empty()) return remote;
    if (!rejection.empty()) return rejection;
    if (code == 0) return "the peer closed the connection";
    const char* reason = ERR_reason_error_string(code);
    return reason != nullptr ? reason : "error " + std::to_string(code);
}

}  // namespace raftarium::rpc
