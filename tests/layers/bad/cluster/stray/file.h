// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The layer check must reject this file, because its folder is not one of the groups.
