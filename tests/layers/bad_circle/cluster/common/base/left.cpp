// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
#include "cluster/common/base/left.h"

#include "cluster/common/base/right.h"
