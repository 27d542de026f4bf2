"""Preflight: find invalid settings and unsuitable nodes before anything is changed."""
