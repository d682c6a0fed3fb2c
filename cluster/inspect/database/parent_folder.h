// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// checkMemberPath() is archive::checkFileKind() for a reader of one member's files. Given a folder above the data
// directories, such as an unpacked archive, it fails with Errc::notFound and names them. It is defined in
// member_files.cpp.
#pragma once

#include "cluster/archive/file_use.h"

namespace raftarium::inspect {

base::Status checkMemberPath(const std::string& path, archive::FileUse use);

}  // namespace raftarium::inspect
