//! Gives the keys of a former copy their true expiries. Applications use them meanwhile, so each is read and changed in
//! one script.

use reeve_domain::model::source::POSITION_PREFIX;

use crate::Result;
use crate::connection::{Nodes, PermittedConnection, Reply};
use crate::scan::batches;
use crate::writer::expiries::HELD_BACK_BY;
use crate::writer::finish::delete_where;
use crate::writer::pipelines::{Pipelines, Target};

/// A key that is renamed meanwhile can escape a pass, so passes repeat until one finds nothing.
const MOST_PASSES: usize = 5;

/// Takes keys, or one hash and some of its fields. Returns how many expiries it changed, and the hashes that are too
/// large for one script. The keys are not declared, since they are in any slot.
const RELEASE: &str = "
local held, has_fields, hash, result = tonumber(ARGV[1]), ARGV[2] ~= 'keys', ARGV[2] == 'hash' and ARGV[3], {0}
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local function released(at)
  if at < held or at >= 2 * held then return nil end
  result[1] = result[1] + 1
  return string.format('%.0f', math.max(at - held, 1))
end
local function release_fields(key, fields)
  local times = redis.pcall('HPEXPIRETIME', key, 'FIELDS', #fields, unpack(fields))
  for index, at in ipairs(times) do
    at = released(at)
    if at then redis.call('HPEXPIREAT', key, at, 'FIELDS', 1, fields[index]) end
  end
end
if hash then
  release_fields(hash, {unpack(ARGV, 4)})
  return result
end
for index = 3, #ARGV do
  local key = ARGV[index]
  if has_fields and redis.call('TYPE', key).ok == 'hash' then
    if redis.call('HLEN', key) > 200 then
      table.insert(result, key)
    else
      release_fields(key, redis.call('HKEYS', key))
    end
  end
  local left = redis.call('PTTL', key)
  if left > held / 2 then
    local exact = redis.pcall('PEXPIRETIME', key)
    local at = released(type(exact) == 'number' and exact or now + left)
    if at then redis.call('PEXPIREAT', key, at) end
  end
end
return result";

fn run(connection: &mut PermittedConnection, what: &str, words: &[&[u8]]) -> Result<Reply> {
    let held = HELD_BACK_BY.to_string();
    connection.ask(
        &[&[b"EVAL", RELEASE.as_bytes(), b"0", held.as_bytes(), what.as_bytes()], words].concat(),
    )
}

fn release_large_hash(connection: &mut PermittedConnection, hash: &[u8]) -> Result<()> {
    let mut cursor = b"0".to_vec();
    loop {
        // A key that has become something else has no fields.
        connection.push(&[b"HSCAN", hash, &cursor, b"COUNT", b"200"]);
        connection.send()?;
        let found = connection.reply()?;
        let fields: Vec<&[u8]> = found.at(1).items().iter().step_by(2).map(Reply::bytes).collect();
        for some in fields.chunks(1000) {
            run(connection, "hash", &[&[hash], some].concat())?;
        }
        cursor = found.at(0).bytes().to_vec();
        if cursor == b"0" || cursor.is_empty() {
            return Ok(());
        }
    }
}

/// Returns whether any expiry was still held back.
fn pass(connection: &mut PermittedConnection) -> Result<bool> {
    let has_fields =
        !connection.ask(&["COMMAND", "INFO", "HPEXPIRETIME"])?.at(0).items().is_empty();
    let mut has_found = false;
    batches(connection, &[b"COUNT", b"200"], |connection, keys| {
        let keys: Vec<&[u8]> = keys.iter().map(Vec::as_slice).collect();
        let result = run(connection, if has_fields { "keys and fields" } else { "keys" }, &keys)?;
        has_found |= result.at(0).number() > Some(0);
        result
            .items()
            .iter()
            .skip(1)
            .try_for_each(|hash| release_large_hash(connection, hash.bytes()))
    })?;
    Ok(has_found)
}

/// Deletes the positions too.
pub fn release_expiries(target: &Target, nodes: &dyn Nodes) -> Result<()> {
    let mut pipelines = Pipelines::open(target, nodes)?;
    for _ in 0..MOST_PASSES {
        let mut has_found = false;
        for lane in &mut pipelines.lanes {
            lane.in_each_database(|connection, _| {
                pass(connection).map(|found| has_found |= found)
            })?;
        }
        if !has_found {
            break;
        }
    }
    delete_where(&mut pipelines, &format!("{POSITION_PREFIX}*"), |_, _| true)?;
    pipelines.settle().map(drop)
}
