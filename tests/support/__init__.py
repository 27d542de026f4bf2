"""Helpers, fakes and fixtures that test files share."""
