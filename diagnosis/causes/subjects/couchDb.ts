import type { Subject } from '../entry.ts';
import { FABRIC_PROGRAMS } from '../programs.ts';

export const COUCHDB: Subject = {
  couchdb_unreachable: {
    patterns: [
      /(?:Get|Post|Put|Head|Delete) https?:\/\/(?:[^\s/@]+@)?(?<address>[^\s/]+)\S* .*?(?:connection refused|connection reset|no such host|deadline exceeded|Client\.Timeout|i\/o timeout|no route to host|server misbehaving|EOF)/,
      /unable to connect to CouchDB, check the hostname and port/,
      /http error calling couchdb/,
    ],
    context:
      /couchdb|_all_docs|_bulk_docs|attachments=true|\/_find|:5984|commit block to the ledger|error while committing/,
    incident: 'state_database_unavailable',
    programs: FABRIC_PROGRAMS,
    example:
      'Attempt 3 of 4 returned error: Post "http://couchdb0:5984/trade_basic/_all_docs": dial tcp 172.20.0.5:5984: connect: connection refused. Retrying couchdb request in 500ms',
    title: ['The peer cannot reach CouchDB', '节点无法连接 CouchDB'],
    cause: [
      'CouchDB did not answer the peer. It is down, frozen or overloaded, or its address is wrong. If this prevents the commit of a block, a Go peer exits, while FTL’s peer waits.',
      'CouchDB 未响应节点。它已停止、卡住或过载，或者地址有误。若因此无法提交区块，Go 节点会退出，FTL 节点会等待。',
    ],
    remedy: [
      'Test CouchDB from the peer’s machine with `curl http://HOST:5984/_up`, and start it if it is down. Check `ledger.state.couchDBConfig.couchDBAddress`. Then start the peer if it has exited.',
      '请在节点的机器上用 `curl http://HOST:5984/_up` 测试 CouchDB；若它已停止，请启动它。检查 `ledger.state.couchDBConfig.couchDBAddress`。若节点已退出，随后请启动它。',
    ],
  },
  couchdb_server_error: {
    patterns: [/Error: ?[\w ]+, Status Code: ?(?<status>5\d\d)[\w ]*?,? Reason: ?(?<reason>[\w-]*)/],
    example: 'GET_QUERY_RESULT failed: error handling CouchDB request. Error:error,  Status Code:500,  Reason:enoent',
    title: ['CouchDB answered a request with an error', 'CouchDB 对请求返回了错误'],
    cause: [
      'CouchDB was reached, and answered a request with status {status}.',
      'CouchDB 可以访问，但对一个请求返回了状态 {status}。',
    ],
    details: [
      [
        /GET_QUERY_RESULT/,
        'The request was a rich query of the chaincode (`GET_QUERY_RESULT`).',
        '该请求是链码的富查询（`GET_QUERY_RESULT`）。',
      ],
      [
        /Reason: ?enoent/,
        '`enoent` means that CouchDB did not find a file or a program.',
        '`enoent` 表示 CouchDB 未找到某个文件或程序。',
      ],
    ],
    remedy: [
      'Read CouchDB’s own log at that time. To reproduce a failed query, send it to the database’s `_find`.',
      '请查看 CouchDB 在该时间的日志。要重现失败的查询，请将其发送到数据库的 `_find`。',
    ],
  },
  couchdb_no_index: {
    patterns: [
      /No matching index found, create an index/,
      /was not used because it (?:does not contain|is not) a valid index/,
      /number of documents examined is high/,
    ],
    example:
      'The query [{"selector":{"owner":"mill"}}] caused the following warning: [No matching index found, create an index to optimize query time.]',
    title: ['A rich query has no index', '富查询没有索引'],
    cause: [
      'No index matches the query, so CouchDB reads many more documents than it returns. The query gets slower as the state grows.',
      '没有适合该查询的索引，因此 CouchDB 读取的文档远多于返回的文档。状态数据越多，查询越慢。',
    ],
    remedy: [
      'Add an index on the selector’s fields in `META-INF/statedb/couchdb/indexes` of the chaincode package, then install and approve the new package.',
      '请在链码包的 `META-INF/statedb/couchdb/indexes` 中为选择器的字段添加索引，然后安装并批准新的链码包。',
    ],
  },
  couchdb_credentials: {
    patterns: [
      /Error: ?unauthorized, Status Code: ?401/,
      /Error: ?forbidden, Status Code: ?403/,
      /You are not a server admin/,
      /Unable to connect to CouchDB, error: .*?Name or password is incorrect/,
    ],
    incident: 'state_database_unavailable',
    example:
      'error handling CouchDB request. Error:unauthorized,  Status Code:401,  Reason:Name or password is incorrect.',
    title: ['CouchDB refused the peer’s credentials', 'CouchDB 拒绝了节点的凭据'],
    cause: [
      'CouchDB did not accept the peer’s user name and password as an administrator’s.',
      'CouchDB 未将节点的用户名和密码认可为管理员凭据。',
    ],
    remedy: [
      'Set `username` and `password` under `ledger.state.couchDBConfig` to CouchDB’s `COUCHDB_USER` and `COUCHDB_PASSWORD`. After five wrong passwords, CouchDB 3.4 and newer also refuses the right one, by default for up to five minutes. Wait, or restart CouchDB.',
      '请将 `ledger.state.couchDBConfig` 下的 `username` 和 `password` 设为 CouchDB 的 `COUCHDB_USER` 和 `COUCHDB_PASSWORD`。密码错误五次后，CouchDB 3.4 及更高版本也会拒绝正确的密码，默认最长五分钟。请等待，或重启 CouchDB。',
    ],
  },
  couchdb_database_missing: {
    patterns: [/Status Code: ?404, Reason: ?(?:Database does not exist|no_db_file)/],
    incident: 'state_database_unavailable',
    example: 'error handling CouchDB request. Error:not_found,  Status Code:404,  Reason:Database does not exist.',
    title: ['A database of the peer is missing in CouchDB', 'CouchDB 中缺少节点的某个数据库'],
    cause: [
      'CouchDB no longer has a database that the peer created. It lost its data or was replaced while the peer ran.',
      'CouchDB 中已没有节点创建的某个数据库。它在节点运行期间丢失了数据或被替换。',
    ],
    destroysData: true,
    remedy: [
      'Check first that the address points to the right CouchDB and that its volume `/opt/couchdb/data` is mounted. Only if the data is lost, rebuild the state. `peer node rebuild-dbs` drops all databases of the peer’s CouchDB, and does not work after a join from a snapshot.',
      '请先确认地址指向正确的 CouchDB，且其卷 `/opt/couchdb/data` 已挂载。仅当数据确已丢失时才重建状态。`peer node rebuild-dbs` 会删除该节点所用 CouchDB 的全部数据库，且不适用于通过快照加入的节点。',
    ],
  },
  couchdb_conflict: {
    patterns: [/Document update conflict/, /CouchDB document revision conflict detected/],
    example: 'error handling CouchDB request. Error:conflict,  Status Code:409,  Reason:Document update conflict.',
    title: ['A CouchDB document has an unexpected revision', 'CouchDB 文档的修订版本不同'],
    cause: [
      'A document did not have the revision that the peer expected. A write was repeated after a timeout, or something else writes to this CouchDB.',
      '文档的修订版本与节点所知的不同。某次写入在超时后被重试，或有其他程序在写入此 CouchDB。',
    ],
    destroysData: true,
    remedy: [
      'The peer retries, which usually suffices. Give each peer its own CouchDB. Only if its documents were edited, rebuild the state. `peer node rebuild-dbs` drops all databases of the peer’s CouchDB, and does not work after a join from a snapshot.',
      '节点会重试，通常这就足够了。请为每个节点提供独立的 CouchDB。仅当文档被修改过时才重建状态。`peer node rebuild-dbs` 会删除该节点所用 CouchDB 的全部数据库，且不适用于通过快照加入的节点。',
    ],
  },
  couchdb_sort_index: {
    patterns: [/no_usable_index/, /No index exists for this sort/],
    example:
      'error handling CouchDB request. Error:no_usable_index,  Status Code:400,  Reason:No index exists for this sort, try indexing by the sort fields.',
    title: ['A sorted query has no index', '排序查询没有索引'],
    cause: [
      'CouchDB sorts only by an index, and no index has the query’s sort fields.',
      'CouchDB 只能按索引排序，而没有索引包含该查询的排序字段。',
    ],
    remedy: [
      'Add an index with these fields in `META-INF/statedb/couchdb/indexes` of the chaincode package, and use the fields in the selector too.',
      '请在链码包的 `META-INF/statedb/couchdb/indexes` 中添加包含这些字段的索引，并在选择器中也列出这些字段。',
    ],
  },
  couchdb_query_invalid: {
    patterns: [
      /Error: ?(?:invalid_\w+|missing_required_key|bad_arg|bad_request), Status Code: ?400/,
      /GET_QUERY_RESULT failed: transaction ID: \w+: (?:jsontext: |json: (?:cannot|unable to) unmarshal|invalid character|unexpected (?:end of JSON|EOF))/,
    ],
    example:
      'error handling CouchDB request. Error:invalid_operator,  Status Code:400,  Reason:Invalid operator: $like',
    title: ['CouchDB cannot read a request', 'CouchDB 无法解析请求'],
    cause: [
      'The request is invalid. Usually a rich query is not JSON, lacks `selector`, or has a wrong operator or bookmark.',
      '请求无效。通常是富查询不是 JSON、缺少 `selector`，或运算符或书签有误。',
    ],
    remedy: [
      'Build the query with a JSON library, and test it at the database’s `_find`.',
      '请用 JSON 库构造查询，并在数据库的 `_find` 上测试。',
    ],
  },
  couchdb_too_large: {
    patterns: [/document_too_large/, /Error: ?too_large, Status Code: ?413/],
    example: 'error handling CouchDB request. Error:document_too_large,  Status Code:413,  Reason:asset7',
    title: ['A value is too large for CouchDB', '值对 CouchDB 而言过大'],
    cause: [
      'A document or request exceeds CouchDB’s limit. In CouchDB 3, the limit for a document is 8 MB.',
      '文档或请求超过了 CouchDB 的上限；CouchDB 3 中单个文档的上限为 8 MB。',
    ],
    remedy: [
      'Raise `max_document_size` or `max_http_request_size` in every peer’s CouchDB, and restart peers that exited. Keep large files off the ledger.',
      '请在每个节点的 CouchDB 中提高 `max_document_size` 或 `max_http_request_size`，并重启已退出的节点。不要将大文件存入账本。',
    ],
  },
  couchdb_reserved_name: {
    patterns: [
      /is not valid for the CouchDB state database/,
      /invalid key \[.*?\], (?:cannot begin with _|must be a UTF-8 string)/,
      /invalid key\. Empty string is not supported/,
    ],
    example: 'PUT_STATE failed: field [_id] is not valid for the CouchDB state database',
    title: ['A key or field is not allowed in CouchDB', 'CouchDB 不允许该键或字段'],
    cause: [
      'With CouchDB, keys must be non-empty UTF-8, and neither keys nor top-level JSON fields may begin with `_`. `~version` is reserved too.',
      '使用 CouchDB 时，键必须是非空的 UTF-8，键和顶层 JSON 字段都不能以 `_` 开头。`~version` 也是保留字段。',
    ],
    remedy: ['Rename the key or the field in the chaincode.', '请在链码中重命名该键或字段。'],
  },
  couchdb_index_invalid: {
    patterns: [
      /error creating index from file/,
      /Error processing (?:collection )?index for chaincode/,
      /Index metadata file \[.*?\] is not a valid/,
      /metadata file path must begin with/,
    ],
    rank: 'general',
    example:
      'error creating index from file [META-INF/statedb/couchdb/indexes/owner.json] for chaincode [basic] on channel [trade]',
    title: ['An index of the chaincode was not created', '链码的索引未能创建'],
    cause: [
      'An index file of the chaincode package is invalid or in the wrong folder, or CouchDB refused it.',
      '链码包中的某个索引文件无效或位于错误的目录，或被 CouchDB 拒绝。',
    ],
    remedy: [
      'Correct the JSON file in `META-INF/statedb/couchdb/indexes` or `META-INF/statedb/couchdb/collections/NAME/indexes`, and install the package again.',
      '请更正 `META-INF/statedb/couchdb/indexes` 或 `META-INF/statedb/couchdb/collections/NAME/indexes` 中的 JSON 文件，并重新安装链码包。',
    ],
  },
  rich_query_on_leveldb: {
    patterns: [/ExecuteQuery(?:WithMetadata|WithPagination)? not supported for leveldb/],
    incident: 'misconfiguration',
    example: 'GET_QUERY_RESULT failed: transaction ID: 5e0cf7bd: ExecuteQuery not supported for leveldb',
    title: ['Rich queries need CouchDB', '富查询需要 CouchDB'],
    cause: [
      'The chaincode ran a rich query on a peer whose state database is LevelDB.',
      '链码在状态数据库为 LevelDB 的节点上执行了富查询。',
    ],
    remedy: [
      'Use peers with `ledger.state.stateDatabase: CouchDB` (test network: `-s couchdb`), or query by key ranges and composite keys. For development, FTL’s peer answers rich queries itself with `ftl.state.richQueries: true`.',
      '请使用设置了 `ledger.state.stateDatabase: CouchDB` 的节点（测试网络：`-s couchdb`），或改用键范围和组合键查询。开发时，设置 `ftl.state.richQueries: true` 后 FTL 的节点可自行回答富查询。',
    ],
  },
};
