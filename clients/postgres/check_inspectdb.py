"""Prints the models that Django's inspectdb makes of a database, in the order of their names."""

# mypy: disable-error-code="import"

import io
import os

import django
from django.conf import settings
from django.core.management import call_command

DATABASE: dict[str, str] = {
    "ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"],
}


def main() -> None:
    settings.configure(DATABASES={"default": DATABASE}, USE_TZ=True, TIME_ZONE="UTC")
    django.setup()
    out = io.StringIO()
    call_command("inspectdb", stdout=out)
    print("\n\n\n".join(sorted(out.getvalue().strip().split("\n\n\n"))))


main()
