import type { Subject } from '../entry.ts';

/** Matches common words only at the start of a response, where the library puts them. */
const returned = ({ source }: RegExp): RegExp =>
  new RegExp(
    String.raw`(?:response 500,|returned with failure:|500,? message[:=]|UNKNOWN\. Description:) ?(?:Error: )?${source}`,
  );

/** A response of a chaincode has these messages, but its source does not: the contract API or the shim writes them. */
export const CONTRACT_LIBRARIES: Subject = {
  function_unknown: {
    isOfChaincode: true,
    patterns: [
      /Function (?<name>\S+) not found in contract/,
      /invoke a function that does not exist: (?<name>[\w:.]+)/,
      /Contract not found with name (?<name>[\w.]+)/,
      /Contract name is not known: ?(?<name>[\w.]+)/,
    ],
    example: 'chaincode response 500, Function ReadAset not found in contract SmartContract',
    title: ['The chaincode has no such function or contract', '链码没有该函数或合约'],
    cause: ['The running chaincode does not have {name}.', '正在运行的链码没有 {name}。'],
    remedy: [
      'Check the spelling, and write `Contract:Function` if it has several contracts. After a change of the source, install and approve the new package.',
      '请检查拼写；若有多个合约，请写成 `Contract:Function`。修改源代码后，请安装并批准新的链码包。',
    ],
  },
  arguments_wrong: {
    isOfChaincode: true,
    patterns: [
      /Incorrect number of params\. Expected \d+, received \d+/,
      /Expected \d+ parameters, but \d+ have been supplied/,
      /Error managing parameter(?: \w+)?\. /,
      /Error managing parameter param\d+/,
      /Unable to validate parameter due to/,
      /fromBuffer could not convert data to (?:number|boolean)/,
    ],
    example: 'chaincode response 500, Incorrect number of params. Expected 5, received 4',
    title: ['The arguments do not match the function', '参数与函数不匹配'],
    cause: [
      'The number or the types of the call’s arguments do not match the chaincode’s function.',
      '调用的参数数量或类型与链码函数不符。',
    ],
    remedy: [
      'Pass each argument as a separate string, and objects as JSON.',
      '请将每个参数作为单独的字符串传递，对象请使用 JSON。',
    ],
  },
  result_schema_mismatch: {
    isOfChaincode: true,
    patterns: [/Value did not match schema/],
    example:
      'chaincode response 500, Error handling success response. Value did not match schema: 1. return.items: Invalid type. Expected: array, given: null',
    title: ['A value does not match the contract’s schema', '值不符合合约的模式'],
    cause: [
      'The contract API checks values against the function’s types. A required field is missing, or a slice or map is nil.',
      '合约 API 会按函数的类型检查值。缺少必需字段，或切片或映射为 nil。',
    ],
    remedy: [
      'Initialise slices and maps, and mark optional fields with the tag `metadata:",optional"`.',
      '请初始化切片和映射，并用标签 `metadata:",optional"` 标记可选字段。',
    ],
  },
  contract_unknown: {
    isOfChaincode: true,
    patterns: [/Undefined contract called/],
    example: 'error in simulation: transaction returned with failure: Undefined contract called',
    title: ['The chaincode has no contract of that name', '链码没有该名称的合约'],
    cause: [
      'The contract library for Java found no contract with the name that the call gave, or the call gave no name and the chaincode has no default contract. No function of the chaincode ran.',
      'Java 合约库未找到调用所指定名称的合约，或者调用未指定名称而链码没有默认合约。链码的函数均未运行。',
    ],
    remedy: [
      'Pass the `name` of the class’s `@Contract` annotation to `getContract`, or omit the contract’s name to call the class with `@Default`. The function `org.hyperledger.fabric:GetMetadata` lists the contracts.',
      '请将类的 `@Contract` 注解中的 `name` 传给 `getContract`，或省略合约名称以调用带 `@Default` 的类。函数 `org.hyperledger.fabric:GetMetadata` 可列出合约。',
    ],
  },
  contract_method_unknown: {
    isOfChaincode: true,
    patterns: [/Undefined contract method called/],
    example: 'chaincode response 500, Undefined contract method called',
    title: ['The contract has no such function', '合约没有该函数'],
    cause: [
      'The contract library for Java found no method of that name with the annotation `@Transaction`.',
      'Java 合约库未找到带 `@Transaction` 注解的同名方法。',
    ],
    remedy: [
      'Compare the name with the result of the function `org.hyperledger.fabric:GetMetadata`. After a change of the source, install and approve the new package.',
      '请将名称与函数 `org.hyperledger.fabric:GetMetadata` 的结果比较。修改源代码后，请安装并批准新的链码包。',
    ],
  },
  function_name_missing: {
    isOfChaincode: true,
    patterns: [/Blank function name passed/, /invoke a function that does not exist: ?$/],
    example: 'chaincode response 500, Blank function name passed',
    title: ['The call names no function', '调用未指定函数'],
    cause: [
      'The contract library takes the first argument as the function’s name, and that name is empty.',
      '合约库将第一个参数作为函数名，而该名称为空。',
    ],
    remedy: [
      'Give the function’s name, with the `peer` command as `function` or as the first element of `Args`.',
      '请给出函数名；使用 `peer` 命令时，写在 `function` 中或作为 `Args` 的第一个元素。',
    ],
  },
  java_exception_hidden: {
    isOfChaincode: true,
    patterns: [
      /Error during contract method execution/,
      /Could not execute contract method: /,
      returned(/Unexpected error(?= at [\w$]+\.| ?(?:$|[,}\]]))/),
    ],
    example: 'error in simulation: transaction returned with failure: Error during contract method execution',
    title: ['The chaincode threw an exception that the caller cannot see', '链码抛出了调用方看不到的异常'],
    cause: [
      'The chaincode library for Java writes these words instead of the exception’s message, unless the exception is a `ChaincodeException`. They do not say what failed.',
      '除非异常是 `ChaincodeException`，否则 Java 链码库会用这些文字代替异常消息。它们没有说明是什么失败了。',
    ],
    remedy: [
      'Read the stack trace in the chaincode’s output (`CORE_VM_DOCKER_ATTACHSTDOUT=true`). Throw a `ChaincodeException` for errors that the caller should see.',
      '请查看链码输出中的堆栈跟踪（`CORE_VM_DOCKER_ATTACHSTDOUT=true`）。对于调用方应看到的错误，请抛出 `ChaincodeException`。',
    ],
  },
  java_peer_error_hidden: {
    isOfChaincode: true,
    patterns: [/\[[\w ]{0,8}\] ?Unsuccessful response received/],
    example: 'transaction returned with failure: [5e0cf7bd]Unsuccessful response received.',
    title: ['The peer refused a call of the chaincode', '节点拒绝了链码的一次调用'],
    cause: [
      'The chaincode called the peer, for example to read or write a key, and the peer returned an error. The chaincode library for Java drops that error’s text.',
      '链码调用了节点（例如读写某个键），节点返回了错误。Java 链码库丢弃了该错误的文本。',
    ],
    remedy: [
      'Find “Failed to handle” with this transaction ID in the peer’s log, and explain that line.',
      '请在节点日志中查找带有此交易 ID 的“Failed to handle”，并解释该行。',
    ],
  },
  contract_value_not_converted: {
    isOfChaincode: true,
    patterns: [
      /Unable to convert JSON to object/,
      /Returned value is \w+ does not match schema type of/,
      /response does not match expected return for given function/,
    ],
    example: 'chaincode response 500, Returned value is string does not match schema type of number',
    title: ['The contract library cannot convert a value', '合约库无法转换某个值'],
    cause: [
      'An argument or a result does not fit the type that the function declares.',
      '某个参数或结果不符合函数声明的类型。',
    ],
    remedy: [
      'Compare the value with the types in the result of the function `org.hyperledger.fabric:GetMetadata`.',
      '请将该值与函数 `org.hyperledger.fabric:GetMetadata` 结果中的类型比较。',
    ],
  },
  stub_argument_empty: {
    isOfChaincode: true,
    patterns: [
      /\b(?:key|collection) must (?:not be an empty string|be a valid string)/,
      /event name (?:can not be (?:empty|nil) string|must be a non-empty string)/,
      /object type or attribute not a non-zero length string/,
      /getPrivateData\w+ requires (?:two|three) arguments/,
      returned(/(?:attributes must be an array|value must be valid)/),
    ],
    example: 'chaincode response 500, failed to put to world state: key must not be an empty string',
    title: ['The chaincode passed an empty or wrong argument to its stub', '链码向 stub 传递了空的或错误的参数'],
    cause: [
      'The chaincode library refused a call, because the argument that the message names is empty or has the wrong type.',
      '链码库拒绝了一次调用，因为消息所指的参数为空或类型有误。',
    ],
    remedy: [
      'Find where the function takes that value from. Often it is an empty argument, or a field that the JSON input lacks.',
      '请查明函数从何处获取该值。通常是某个参数为空，或 JSON 输入缺少某个字段。',
    ],
  },
  stub_key_invalid: {
    isOfChaincode: true,
    patterns: [
      /contains a null character which is not allowed/,
      /are not allowed in the input attribute of a composite key/,
      /not a valid utf8 string: \[/,
    ],
    example: 'chaincode response 500, first character of the key [ lot] contains a null character which is not allowed',
    title: ['The chaincode library refused a key', '链码库拒绝了某个键'],
    cause: [
      'The bounds of a range query must not be composite keys, which begin with U+0000. The parts of a composite key must be UTF-8 without U+0000 and U+10FFFF.',
      '范围查询的边界不能是以 U+0000 开头的组合键。组合键的各部分必须是不含 U+0000 和 U+10FFFF 的 UTF-8 文本。',
    ],
    remedy: [
      'Query composite keys with `GetStateByPartialCompositeKey`, and do not use one as a part of another. Encode binary parts, for example as hex.',
      '请用 `GetStateByPartialCompositeKey` 查询组合键，不要将组合键用作另一个组合键的一部分。请对二进制部分编码，例如使用十六进制。',
    ],
  },
  chaincode_msp_id_unset: {
    isOfChaincode: true,
    patterns: [/CORE_PEER_LOCALMSPID is (?:not set|unset in chaincode process)/],
    example: 'chaincode response 500, failed getting the peer MSPID: CORE_PEER_LOCALMSPID is not set',
    title: ['The chaincode does not know its peer’s MSP ID', '链码不知道其节点的 MSP ID'],
    cause: [
      'The chaincode library reads the peer’s MSP ID from `CORE_PEER_LOCALMSPID`, which is not set in the chaincode’s process.',
      '链码库从 `CORE_PEER_LOCALMSPID` 读取节点的 MSP ID，而链码进程中未设置该变量。',
    ],
    remedy: [
      'Set it in the environment of the chaincode service. A peer sets it only for chaincode that it starts itself.',
      '请在链码服务的环境中设置它。节点只为它自己启动的链码设置该变量。',
    ],
  },
  caller_attribute_wrong: {
    isOfChaincode: true,
    patterns: [/\battribute (?<attribute>[\w.-]+) (?:was not found|equals \S*, not )/],
    context: /response 500|returned with failure|status[:=] ?500|Code: \(500\)/,
    example: 'chaincode response 500, attribute abac.creator was not found',
    title: ['The caller’s certificate lacks a required attribute', '调用方的证书缺少所需的属性'],
    cause: [
      'The chaincode requires a value of the attribute {attribute}, which its library did not find in the caller’s certificate.',
      '链码要求属性 {attribute} 具有某个值，而链码库在调用方的证书中未找到该值。',
    ],
    remedy: [
      'Call with an identity that has the attribute. To add it, run `fabric-ca-client identity modify` with `--attrs NAME=VALUE:ecert`, and enrol again.',
      '请使用具有该属性的身份调用。若要添加属性，请运行带 `--attrs NAME=VALUE:ecert` 的 `fabric-ca-client identity modify`，然后重新登记。',
    ],
  },
  system_chaincode_called: {
    isOfChaincode: true,
    patterns: [/Rejecting invoke of [QC]SCC from another chaincode/],
    example:
      'chaincode response 500, Rejecting invoke of QSCC from another chaincode because of potential for deadlocks',
    title: ['A chaincode called a system chaincode', '链码调用了系统链码'],
    cause: ['The peer does not let a chaincode call `qscc` or `cscc`.', '节点不允许链码调用 `qscc` 或 `cscc`。'],
    remedy: ['Call the system chaincode from the application.', '请从应用程序调用系统链码。'],
  },
};
