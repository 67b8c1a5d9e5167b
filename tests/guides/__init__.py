"""Runs the guides of the manual, and compares what their commands print with what the pages show."""
