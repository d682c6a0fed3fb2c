// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file explains the fields of etcd's requests. wal_field_help.cpp has the envelopes around them.
#include "cluster/inspect/listing/wal_field_help.h"

namespace raftarium::inspect {
namespace {

constexpr FieldHelp kRequestFieldHelp[] = {
    {"InternalRaftRequest.put RequestOp.request_put",
     RAFTARIUM_TEXT("WalField",
                    "Sets a key’s value. The earlier value stays readable at its revision until a compaction.")},
    {"PutRequest.key",
     RAFTARIUM_TEXT("WalField",
                    "The key to write. Keys are plain bytes, and slashes have no special meaning to etcd.")},
    {"PutRequest.value",
     RAFTARIUM_TEXT("WalField",
                    "The new value. The WAL does not record the old one, which comes from replaying the log.")},
    {"PutRequest.lease",
     RAFTARIUM_TEXT("WalField",
                    "The lease to attach the key to. The key is deleted when that lease expires or is revoked.")},
    {"PutRequest.prev_kv DeleteRangeRequest.prev_kv",
     RAFTARIUM_TEXT("WalField", "If true, the response includes the earlier values. It does not affect the store.")},
    {"PutRequest.ignore_value",
     RAFTARIUM_TEXT(
         "WalField",
         "If true, the key keeps its value, which is useful for changing only its lease. The key must exist.")},
    {"PutRequest.ignore_lease",
     RAFTARIUM_TEXT("WalField", "If true, the key keeps its lease. Otherwise a put without a lease detaches the key.")},
    {"PutRequest.keep_versions", RAFTARIUM_TEXT("WalField",
                                                "The number of versions of this key to keep, or -1 for no limit. This "
                                                "is Raftarium’s extension, which etcd ignores.")},
    {"InternalRaftRequest.delete_range RequestOp.request_delete_range",
     RAFTARIUM_TEXT("WalField",
                    "Deletes one key or a range of keys, all in one revision. The request names only the range, not "
                    "the keys that were in it.")},
    {"DeleteRangeRequest.key", RAFTARIUM_TEXT("WalField", "The key to delete, or the start of the range.")},
    {"DeleteRangeRequest.range_end RangeRequest.range_end Compare.range_end Permission.range_end "
     "AuthRoleRevokePermissionRequest.range_end",
     RAFTARIUM_TEXT("WalField",
                    "The first key after the range, or a single zero byte for no upper bound. For a prefix, it is the "
                    "prefix with its last byte raised by one, "
                    "so /a/ ends at /a0.")},
    {"InternalRaftRequest.range RequestOp.request_range",
     RAFTARIUM_TEXT(
         "WalField",
         "Reads keys. A read is normally not logged, and appears here as part of a transaction that can write.")},
    {"RangeRequest.key", RAFTARIUM_TEXT("WalField", "The key to read, or the start of the range.")},
    {"RangeRequest.limit", RAFTARIUM_TEXT("WalField", "The most keys to return, or 0 for no limit.")},
    {"RangeRequest.revision", RAFTARIUM_TEXT("WalField", "The revision at which to read, or 0 for the latest.")},
    {"RangeRequest.sort_order",
     RAFTARIUM_TEXT("WalField", "Whether the returned keys are sorted in ascending or descending order.")},
    {"RangeRequest.sort_target",
     RAFTARIUM_TEXT("WalField",
                    "What the returned keys are sorted by: key, version, value, or create or mod revision.")},
    {"RangeRequest.serializable", RAFTARIUM_TEXT("WalField",
                                                 "If true, a node may respond from its own store without asking the "
                                                 "leader. It makes no difference to a read that is in the log.")},
    {"RangeRequest.keys_only", RAFTARIUM_TEXT("WalField", "If true, the response has the keys without their values.")},
    {"RangeRequest.count_only", RAFTARIUM_TEXT("WalField", "If true, the response has only the number of keys.")},
    {"RangeRequest.min_mod_revision",
     RAFTARIUM_TEXT("WalField", "Leaves out the keys that were last changed before this revision.")},
    {"RangeRequest.max_mod_revision",
     RAFTARIUM_TEXT("WalField", "Leaves out the keys that were last changed after this revision.")},
    {"RangeRequest.min_create_revision",
     RAFTARIUM_TEXT("WalField", "Leaves out the keys that were created before this revision.")},
    {"RangeRequest.max_create_revision", RAFTARIUM_TEXT("WalField",
                                                        "Leaves out the keys that were created after this revision. A "
                                                        "lock uses it to find the client ahead in the queue.")},
    {"InternalRaftRequest.txn RequestOp.request_txn",
     RAFTARIUM_TEXT("WalField",
                    "A transaction: if all comparisons hold, the success branch runs, and otherwise the failure "
                    "branch. The WAL has both, because the comparisons are made only when the entry is applied.")},
    {"TxnRequest.compare",
     RAFTARIUM_TEXT(
         "WalField",
         "One condition of the transaction. Every node evaluates it on the same store, so all take the same branch.")},
    {"TxnRequest.success",
     RAFTARIUM_TEXT("WalField",
                    "An operation that runs if all comparisons hold. All writes of a transaction share one revision.")},
    {"TxnRequest.failure",
     RAFTARIUM_TEXT(
         "WalField",
         "An operation that runs if a comparison fails. It often reads the key, so that the client can retry.")},
    {"Compare.result",
     RAFTARIUM_TEXT("WalField", "The operator of the comparison: equal, not equal, greater or less.")},
    {"Compare.target",
     RAFTARIUM_TEXT(
         "WalField",
         "Which property of the key is compared: its version, create revision, mod revision, value or lease.")},
    {"Compare.key", RAFTARIUM_TEXT("WalField", "The key whose current state is compared.")},
    {"Compare.version", RAFTARIUM_TEXT("WalField",
                                       "The number that the key’s version is compared with. The version counts the "
                                       "puts since the key was created, and is 0 if it does not exist.")},
    {"Compare.create_revision",
     RAFTARIUM_TEXT(
         "WalField",
         "The number that the key’s create revision is compared with. It equals 0 if the key does not exist.")},
    {"Compare.mod_revision", RAFTARIUM_TEXT("WalField",
                                            "The number that the key’s mod revision is compared with. Equality means "
                                            "that nobody has changed the key since the client read it.")},
    {"Compare.value",
     RAFTARIUM_TEXT(
         "WalField",
         "The bytes that the key’s value is compared with. The comparison fails if the key does not exist.")},
    {"Compare.lease", RAFTARIUM_TEXT("WalField", "The ID that the key’s lease is compared with, or 0 for no lease.")},
    {"InternalRaftRequest.compaction",
     RAFTARIUM_TEXT("WalField",
                    "Discards the versions that were replaced or deleted up to a revision, to free space in the "
                    "database. It does not shorten the WAL.")},
    {"CompactionRequest.revision",
     RAFTARIUM_TEXT("WalField",
                    "The oldest revision that stays readable. Reads and watches before it fail afterward.")},
    {"CompactionRequest.physical",
     RAFTARIUM_TEXT(
         "WalField",
         "If true, the client gets its response only after the old versions have been removed from the database.")},
    {"InternalRaftRequest.lease_grant",
     RAFTARIUM_TEXT("WalField",
                    "Creates a lease. Keepalives are not logged, because only the leader tracks the remaining time.")},
    {"LeaseGrantRequest.TTL", RAFTARIUM_TEXT("WalField",
                                             "How many seconds the lease lasts without a keepalive. A TTL below the "
                                             "minimum, 2 seconds by default, is raised when it is applied.")},
    {"LeaseGrantRequest.ID", RAFTARIUM_TEXT("WalField",
                                            "The ID of the new lease, in hex. It is chosen before the request is "
                                            "logged, so that all nodes use the same one.")},
    {"InternalRaftRequest.lease_revoke",
     RAFTARIUM_TEXT("WalField",
                    "Ends a lease and deletes its keys, all in one revision. The leader logs the same request when a "
                    "lease expires, so only a user other than root shows that a client revoked it.")},
    {"LeaseRevokeRequest.ID",
     RAFTARIUM_TEXT("WalField",
                    "The lease to end. The request does not list its keys, because every node knows them.")},
    {"InternalRaftRequest.lease_checkpoint",
     RAFTARIUM_TEXT(
         "WalField",
         "Saves the remaining time of leases, so that a new leader does not restart them at their full TTL.")},
    {"LeaseCheckpointRequest.checkpoints", RAFTARIUM_TEXT("WalField", "The remaining time of one lease.")},
    {"LeaseCheckpoint.ID", RAFTARIUM_TEXT("WalField", "The lease whose remaining time is saved.")},
    {"LeaseCheckpoint.remaining_TTL",
     RAFTARIUM_TEXT(
         "WalField",
         "The seconds that the lease had left. A keepalive resets this to 0, which stands for the full TTL.")},
    {"InternalRaftRequest.alarm",
     RAFTARIUM_TEXT(
         "WalField",
         "Raises, disarms or lists alarms. It goes through the log, so all "
         "nodes start rejecting writes at the same entry. Under NOSPACE, deletions and lease revocations still pass.")},
    {"AlarmRequest.action", RAFTARIUM_TEXT("WalField", "Whether the request lists, raises or disarms alarms.")},
    {"AlarmRequest.memberID",
     RAFTARIUM_TEXT("WalField", "The member that has the problem. Its alarm affects the whole cluster.")},
    {"AlarmRequest.alarm",
     RAFTARIUM_TEXT(
         "WalField",
         "The kind of alarm: NOSPACE if the database is over its quota, or CORRUPT if the members’ data differs.")},
    {"InternalRaftRequest.auth_enable", RAFTARIUM_TEXT("WalField",
                                                       "Enables authentication, so later requests need a user with the "
                                                       "right permissions. The user root must already exist.")},
    {"InternalRaftRequest.auth_disable",
     RAFTARIUM_TEXT("WalField", "Disables authentication. Users and roles are kept.")},
    {"InternalRaftRequest.auth_status",
     RAFTARIUM_TEXT("WalField",
                    "Asks whether authentication is enabled. etcd logs this read so that the response is up to date.")},
    {"InternalRaftRequest.authenticate", RAFTARIUM_TEXT("WalField",
                                                        "A login. It is logged so that every node accepts the client’s "
                                                        "simple token. A JWT is valid on every node anyway.")},
    {"InternalAuthenticateRequest.name", RAFTARIUM_TEXT("WalField", "The user who logs in.")},
    {"InternalAuthenticateRequest.password AuthUserAddRequest.password AuthUserChangePasswordRequest.password",
     RAFTARIUM_TEXT("WalField",
                    "The password, which the app never shows. Older releases of etcd log it as plain text, and newer "
                    "ones leave it empty.")},
    {"InternalAuthenticateRequest.simple_token",
     RAFTARIUM_TEXT("WalField",
                    "The random part of a simple token, which a JWT does not use. The app never shows it.")},
    {"AuthUserAddRequest.hashedPassword AuthUserChangePasswordRequest.hashedPassword",
     RAFTARIUM_TEXT("WalField",
                    "The bcrypt hash of the password, computed once so that all nodes store the same one. The app "
                    "never shows it.")},
    {"InternalRaftRequest.auth_user_add",
     RAFTARIUM_TEXT("WalField", "Creates a user, who has no permissions until it is granted a role.")},
    {"AuthUserAddRequest.name AuthUserDeleteRequest.name AuthUserGetRequest.name AuthUserChangePasswordRequest.name "
     "AuthUserGrantRoleRequest.user AuthUserRevokeRoleRequest.name",
     RAFTARIUM_TEXT("WalField", "The user that this request is about. The header names the user who sent it.")},
    {"AuthUserAddRequest.options", RAFTARIUM_TEXT("WalField", "Further settings of the new user.")},
    {"UserAddOptions.no_password",
     RAFTARIUM_TEXT("WalField", "If true, the user has no password, and can log in only with a client certificate.")},
    {"InternalRaftRequest.auth_user_delete",
     RAFTARIUM_TEXT("WalField", "Deletes a user, whose requests are then denied.")},
    {"InternalRaftRequest.auth_user_get",
     RAFTARIUM_TEXT("WalField", "Reads a user’s roles. etcd logs this read so that the response is up to date.")},
    {"InternalRaftRequest.auth_user_change_password",
     RAFTARIUM_TEXT("WalField",
                    "Changes a user’s password. It revokes the user’s simple tokens. A JWT is not revoked, but its old "
                    "auth revision fails requests on keys.")},
    {"InternalRaftRequest.auth_user_grant_role",
     RAFTARIUM_TEXT("WalField", "Gives a user a role, and so that role’s permissions.")},
    {"InternalRaftRequest.auth_user_revoke_role", RAFTARIUM_TEXT("WalField", "Takes a role away from a user.")},
    {"InternalRaftRequest.auth_user_list InternalRaftRequest.auth_role_list",
     RAFTARIUM_TEXT("WalField",
                    "Lists all users or all roles. etcd logs this read so that the response is up to date.")},
    {"InternalRaftRequest.auth_role_add",
     RAFTARIUM_TEXT("WalField", "Creates a role, which is a named set of permissions. It starts empty.")},
    {"AuthUserGrantRoleRequest.role AuthUserRevokeRoleRequest.role AuthRoleAddRequest.name AuthRoleDeleteRequest.role "
     "AuthRoleGetRequest.role AuthRoleGrantPermissionRequest.name AuthRoleRevokePermissionRequest.role",
     RAFTARIUM_TEXT("WalField",
                    "The role that this request is about. Permissions belong to roles, not directly to users.")},
    {"InternalRaftRequest.auth_role_delete",
     RAFTARIUM_TEXT("WalField", "Deletes a role, and takes it away from all users.")},
    {"InternalRaftRequest.auth_role_get",
     RAFTARIUM_TEXT("WalField", "Reads a role’s permissions. etcd logs this read so that the response is up to date.")},
    {"InternalRaftRequest.auth_role_grant_permission",
     RAFTARIUM_TEXT("WalField", "Lets a role read or write a key or a range of keys.")},
    {"AuthRoleGrantPermissionRequest.perm",
     RAFTARIUM_TEXT("WalField", "The permission to grant: a kind of access, and the keys that it applies to.")},
    {"Permission.permType", RAFTARIUM_TEXT("WalField", "The kind of access: READ, WRITE or READWRITE.")},
    {"Permission.key AuthRoleRevokePermissionRequest.key",
     RAFTARIUM_TEXT("WalField", "The key that the permission applies to, or the start of its range.")},
    {"InternalRaftRequest.auth_role_revoke_permission",
     RAFTARIUM_TEXT("WalField",
                    "Takes a permission away from a role. The range must be exactly the one that was granted.")},
    {"InternalRaftRequest.cluster_version_set",
     RAFTARIUM_TEXT("WalField",
                    "Sets the cluster version, which is the lowest version of etcd among the members. It decides which "
                    "features they may use.")},
    {"ClusterVersionSetRequest.ver",
     RAFTARIUM_TEXT("WalField", "The new cluster version. Only its major and minor numbers count.")},
    {"InternalRaftRequest.cluster_member_attr_set",
     RAFTARIUM_TEXT("WalField",
                    "Publishes a member’s name and client URLs. A member sends it at each start, and serves clients "
                    "only after it is applied.")},
    {"ClusterMemberAttrSetRequest.member_ID", RAFTARIUM_TEXT("WalField", "The member that publishes its attributes.")},
    {"ClusterMemberAttrSetRequest.member_attributes",
     RAFTARIUM_TEXT("WalField", "The name and the client URLs that the member list will show.")},
    {"Attributes.name", RAFTARIUM_TEXT("WalField", "The member’s name, from its --name flag.")},
    {"Attributes.client_urls", RAFTARIUM_TEXT("WalField", "A URL at which clients can reach the member.")},
    {"InternalRaftRequest.downgrade_info_set",
     RAFTARIUM_TEXT(
         "WalField",
         "Starts or cancels a downgrade, during which members may restart with the previous minor version of etcd.")},
    {"DowngradeInfoSetRequest.enabled",
     RAFTARIUM_TEXT("WalField", "True starts the downgrade, and false cancels or ends it.")},
    {"DowngradeInfoSetRequest.ver", RAFTARIUM_TEXT("WalField", "The version that the cluster is downgraded to.")},
    {"InternalRaftRequest.downgrade_version_test DowngradeVersionTestRequest.ver",
     RAFTARIUM_TEXT("WalField",
                    "Used only by etcd’s own tests, to log an entry that claims to need a certain version.")},
    {"Request InternalRaftRequest.v2", RAFTARIUM_TEXT("WalField",
                                                      "A request of etcd’s old v2 API. Up to 3.5, etcd still uses it "
                                                      "to publish member names and the cluster version.")},
    {"Request.Method",
     RAFTARIUM_TEXT("WalField", "The v2 operation, named like an HTTP method: PUT, POST, DELETE, QGET or SYNC.")},
    {"Request.Path",
     RAFTARIUM_TEXT("WalField", "The v2 key. etcd keeps its own data under /0, and clients’ keys under /1.")},
    {"Request.Val", RAFTARIUM_TEXT("WalField", "The value to write to the v2 key.")},
    {"Request.Dir", RAFTARIUM_TEXT("WalField", "If true, the v2 key is a directory. The v3 API has no directories.")},
    {"Request.PrevValue", RAFTARIUM_TEXT("WalField", "If set, the v2 write happens only if the key has this value.")},
    {"Request.PrevIndex",
     RAFTARIUM_TEXT("WalField", "If set, the v2 write happens only if the key was last changed at this index.")},
    {"Request.PrevExist",
     RAFTARIUM_TEXT("WalField", "If set, the v2 write happens only if the key exists (true) or does not (false).")},
    {"Request.Expiration",
     RAFTARIUM_TEXT(
         "WalField",
         "When the v2 key expires, in nanoseconds since 1970, or 0 for never. The v3 API uses leases instead.")},
    {"Request.Wait", RAFTARIUM_TEXT("WalField", "If true, a v2 read waits for the next change, like a watch.")},
    {"Request.Since", RAFTARIUM_TEXT("WalField", "The index from which a waiting v2 read reports changes.")},
    {"Request.Recursive",
     RAFTARIUM_TEXT("WalField", "If true, the v2 request also covers everything below a directory.")},
    {"Request.Sorted", RAFTARIUM_TEXT("WalField", "If true, a v2 read returns a directory’s keys in order.")},
    {"Request.Quorum",
     RAFTARIUM_TEXT("WalField", "If true, a v2 read goes through the log, so that it is linearizable.")},
    {"Request.Time",
     RAFTARIUM_TEXT("WalField", "The leader’s clock in a SYNC request, so that all nodes expire the same v2 keys.")},
    {"Request.Stream",
     RAFTARIUM_TEXT("WalField", "If true, a waiting v2 read reports all later changes, not only the next one.")},
    {"Request.Refresh",
     RAFTARIUM_TEXT("WalField", "If true, the v2 write only renews the key’s TTL, and notifies no watchers.")},
};

}  // namespace

std::span<const FieldHelp> requestFieldHelp() { return kRequestFieldHelp; }

}  // namespace raftarium::inspect
