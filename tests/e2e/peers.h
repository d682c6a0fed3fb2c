// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Programs of others that end-to-end tests run beside ours or against ours. `./dev test` installs them.
#pragma once

#include "tests/runner/test_class.h"

#include <QString>
#include <QStringList>

namespace raftarium::e2e {

// Empty if it is not there.
QString pythonWith(const QString& module);  // a Python 3 that can import it
QString etcd35();     // a real etcd 3.5: in the folder RAFTARIUM_ETCD35, in build/etcd-3.5, or on the path
QString etcdctl35();  // its etcdctl

// Generating RSA keys takes about a second, so only the tests that cover RSA ask for them.
enum class CertificateKey { ecdsa, rsa };

// A folder with ca.pem, server.pem, server.key, client.pem and client.key, made by openssl for localhost and 127.0.0.1.
// Empty if openssl is not there or fails.
QString makeCertificates(const QString& folder, CertificateKey key = CertificateKey::ecdsa);

// Runs a script of tests/e2e, whose path is relative to that folder. What it prints is kept for the test's log. True:
// it ended with 0.
bool runScript(const QString& interpreter, const QString& script, const QStringList& arguments, QByteArray& output);

}  // namespace raftarium::e2e
