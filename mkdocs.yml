# The manual as a site. ci/site/run builds it; the navigation comes from the shelves of docs/README.md.
site_name: Pacekeeper
site_dir: target/site
use_directory_urls: false
strict: true

theme:
  name: material
  font: false # It would come from another host.
  features:
    - navigation.tabs
    - navigation.top
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: { icon: material/weather-night, name: Dark colours }
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: { icon: material/weather-sunny, name: Light colours }

extra_css:
  - site.css

hooks:
  - ci/site/pages.py
  - ci/site/links.py

markdown_extensions:
  - sane_lists
  - pymdownx.highlight
  - pymdownx.superfences
  - pymdownx.tasklist:
      custom_checkbox: true
  - toc:
      permalink: true
      # The same anchors as in the repository.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
