"""Model servers for labs, and LangFlow's starter flows pointed at one."""
