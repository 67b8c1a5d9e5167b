//! Reading the files that `-f` names.

use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

use clap::Args;
use serde_json::Value;

use super::super::answers::text;
use super::super::failure::Failure;
use super::texts;
use crate::domain::model::text::decoded;
use crate::domain::model::yaml::{documents, quote_shards_and_settings};

#[derive(Debug, Args)]
pub struct FileArgs {
    /// A YAML or JSON file, a folder of such files, or - for standard input; may be repeated
    #[arg(short, long = "file", value_name = "PATH", required = true)]
    pub files: Vec<PathBuf>,
}

/// One topology of a file.
#[derive(Debug, Clone, PartialEq)]
pub struct Wanted {
    pub name: String,
    /// `None` if the file does not manage labels.
    pub labels: Option<Value>,
    pub spec: Value,
    /// Whether nodes may be emptied when the topology is created.
    pub reset_nodes: bool,
    /// The version that `reeve get` wrote the file from. Its author knew all changes up to that.
    pub exported_version: Option<u64>,
}

/// The comment before that version.
#[must_use]
pub fn export_note(topology: &str) -> String {
    format!("# {topology} was exported at version ")
}

impl FileArgs {
    /// All topologies of all files, in their order.
    pub fn read(&self) -> Result<Vec<Wanted>, Failure> {
        let mut all: Vec<Wanted> = Vec::new();
        for path in &self.files {
            for file in files_at(path)? {
                for wanted in read_file(&file)? {
                    if all.iter().any(|other| other.name == wanted.name) {
                        return Err(wrong(
                            &file,
                            &format!("`{}` is in these files twice", wanted.name),
                        ));
                    }
                    all.push(wanted);
                }
            }
        }
        match self.files.first() {
            Some(path) if all.is_empty() => {
                Err(wrong(path, "there is no topology in it; `reeve get` writes one as an example"))
            }
            _ => Ok(all),
        }
    }
}

fn wrong(file: &Path, why: &str) -> Failure {
    Failure::Usage(format!("{}: {why}", file.display()))
}

/// The file itself, or a folder's YAML and JSON files sorted by name.
fn files_at(path: &Path) -> Result<Vec<PathBuf>, Failure> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let is_spec = |file: &PathBuf| {
        let extension = file.extension().and_then(|extension| extension.to_str());
        file.is_file() && matches!(extension, Some("yaml" | "yml" | "json"))
    };
    let entries = fs::read_dir(path).map_err(|error| wrong(path, &error.to_string()))?;
    let mut files: Vec<PathBuf> =
        entries.flatten().map(|entry| entry.path()).filter(is_spec).collect();
    files.sort();
    if files.is_empty() {
        return Err(wrong(path, "the folder has no file that ends in .yaml, .yml or .json"));
    }
    Ok(files)
}

fn read_file(file: &Path) -> Result<Vec<Wanted>, Failure> {
    let mut bytes = Vec::new();
    let read = match file.to_str() {
        Some("-") => std::io::stdin().read_to_end(&mut bytes).map(|_| ()),
        _ => fs::read(file).map(|read| bytes = read),
    };
    read.map_err(|error| wrong(file, &error.to_string()))?;
    // JSON is YAML, too.
    let text = decoded(&bytes).map_err(|why| wrong(file, &why))?;
    let mut documents =
        documents(&text).map_err(|why| wrong(file, &reword_duplicate_key_error(&why)))?;
    texts::keep_as_written(&text, &mut documents);
    // `reeve get -o json` writes several topologies as a list.
    let mut documents: Vec<Value> = serde_json::from_str(&text).unwrap_or(documents);
    documents.iter_mut().for_each(quote_shards_and_settings);
    let read = |document| {
        let wanted = wanted(document).map_err(|why| wrong(file, &why))?;
        let note = export_note(&wanted.name);
        let exported_version =
            text.lines().find_map(|line| line.strip_prefix(&note)?.trim().parse().ok());
        Ok(Wanted { exported_version, ..wanted })
    };
    documents.into_iter().map(read).collect()
}

/// Replaces the YAML library's duplicate-key advice, meant for programmers, with a hint for users.
fn reword_duplicate_key_error(why: &str) -> String {
    const ADVICE: &str = ", set DuplicateKeyPolicy in Options if acceptable";
    if !why.contains(ADVICE) {
        return why.to_owned();
    }
    let why = why.replace(ADVICE, "");
    format!("{}\n  if another topology begins there, put a line `---` before it", why.trim_end())
}

/// A document has the form of the body of `POST /v1/topologies`.
fn wanted(mut document: Value) -> Result<Wanted, String> {
    let Some(fields) = document.as_object_mut() else {
        return Err(
            "a topology has `name` and `spec`; `reeve get` writes one as an example".to_owned()
        );
    };
    let (name, spec) = (fields.remove("name"), fields.remove("spec"));
    let (labels, reset_nodes) = (fields.remove("labels"), fields.remove("reset_nodes"));
    if let Some(unknown) = fields.keys().next() {
        return Err(format!(
            "`{unknown}` is unknown here; a topology has `name`, `labels` and `spec`"
        ));
    }
    let name = name.as_ref().map(text).unwrap_or_default();
    if name.is_empty() {
        return Err("`name` is missing".to_owned());
    }
    Ok(Wanted {
        exported_version: None,
        name: name.to_owned(),
        labels: labels.filter(|labels| !labels.is_null()),
        spec: spec.ok_or_else(|| format!("`spec` of `{name}` is missing"))?,
        reset_nodes: reset_nodes == Some(Value::Bool(true)),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn read(paths: &[&Path]) -> Result<Vec<String>, String> {
        let files = paths.iter().map(|path| (*path).to_owned()).collect();
        let read = FileArgs { files }.read().map_err(|failure| failure.to_string())?;
        Ok(read.into_iter().map(|wanted| wanted.name).collect())
    }

    #[test]
    fn a_folder_is_all_its_files() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path();
        assert!(read(&[path]).unwrap_err().contains("no file that ends in"));
        fs::write(path.join("b.yaml"), "name: b\nspec: {}\n---\nname: c\nspec: {}\n").unwrap();
        fs::write(path.join("a.json"), r#"{"name": "a", "spec": {}}"#).unwrap();
        fs::write(path.join("notes.txt"), "no: spec").unwrap();
        assert_eq!(read(&[path]).unwrap(), ["a", "b", "c"]);
        assert!(
            read(&[path, &path.join("a.json")])
                .unwrap_err()
                .contains("`a` is in these files twice")
        );
        assert!(read(&[&path.join("d.yaml")]).unwrap_err().contains("d.yaml"));
    }

    #[test]
    fn what_is_no_topology_is_refused() {
        let why = |document| wanted(document).unwrap_err();
        assert!(why(json!([])).contains("reeve get"));
        assert!(why(json!({ "name": "a" })).contains("`spec` of `a`"));
        assert!(why(json!({ "spec": {} })).contains("`name`"));
        assert!(why(json!({ "name": "a", "spec": {}, "plan": {} })).contains("`plan`"));
    }

    #[test]
    fn empty_and_joined_files_are_refused() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("a.yaml");
        for (content, told) in [
            ("", "no topology"),
            ("# nothing\n", "no topology"),
            ("name: a\nspec: {}\nname: b\nspec: {}\n", "`---`"),
        ] {
            fs::write(&file, content).unwrap();
            let why = read(&[&file]).unwrap_err();
            assert!(why.contains(told) && !why.contains("DuplicateKeyPolicy"), "{why}");
        }
    }

    #[test]
    fn a_list_of_topologies_is_read() {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, r#"[{"name": "a", "spec": {}}, {"name": "b", "spec": {}}]"#).unwrap();
        assert_eq!(read(&[file.path()]).unwrap(), ["a", "b"]);
    }
}
