"""Where a checkout has the built-in scenarios."""
from pathlib import Path

FOLDERS = ("scenarios", "core/scenario/archive/superseded")


def scenario_files(checkout: Path) -> dict[str, Path]:
    """By name, such as "raft/leader_crash", in the order of their files' names."""
    files = {path.relative_to(checkout / folder).as_posix(): path
             for folder in FOLDERS for path in (checkout / folder).glob("*/*.json")}
    return {name.removesuffix(".json"): files[name] for name in sorted(files)}


def edition_files(checkout: Path) -> list[tuple[int, str, Path]]:
    """The texts that earlier releases had, each with its last edition and its name. The oldest come first."""
    return sorted((int(path.parents[1].name), f"{path.parent.name}/{path.stem}", path)
                  for path in checkout.glob("core/scenario/archive/[0-9]*/*/*.json"))
